// The types of the real module, with their properties and numbers.
// Source of these facts: the test stubs of github.com/dsccommunity/FailoverClusterDsc (MIT).
using System;
using System.Collections.Specialized;

namespace Microsoft.FailoverClusters.PowerShell;

public enum AdminAccessPoint : int
{
    None = 0, ActiveDirectoryAndDns = 1, Dns = 2, ActiveDirectory = 3
}

public enum AdminAccessPointResType : int
{
    Automatic = 0, Singleton = 1, Distributed = 2
}

public partial class Cluster : ClusterObject
{
    public UInt32 AddEvictDelay { get => Get<UInt32>(); set => Set(value); }
    public AdminAccessPoint AdministrativeAccessPoint { get => Get<AdminAccessPoint>(); set => Set(value); }
    public UInt32 AutoAssignNodeSite { get => Get<UInt32>(); set => Set(value); }
    public UInt32 AutoBalancerMode { get => Get<UInt32>(); set => Set(value); }
    public UInt32 AutoBalancerLevel { get => Get<UInt32>(); set => Set(value); }
    public UInt32 BackupInProgress { get => Get<UInt32>(); set => Set(value); }
    public UInt32 BlockCacheSize { get => Get<UInt32>(); set => Set(value); }
    public ClusterCloudType DetectedCloudPlatform { get => Get<ClusterCloudType>(); set => Set(value); }
    public UInt32 DetectManagedEvents { get => Get<UInt32>(); set => Set(value); }
    public UInt32 DetectManagedEventsThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusSvcHangTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusSvcRegroupStageTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusSvcRegroupTickInMilliseconds { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusterEnforcedAntiAffinity { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusterFunctionalLevel { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusterUpgradeVersion { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusterGroupWaitDelay { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusterLogLevel { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ClusterLogSize { get => Get<UInt32>(); set => Set(value); }
    public UInt32 CrossSiteDelay { get => Get<UInt32>(); set => Set(value); }
    public UInt32 CrossSiteThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 CrossSubnetDelay { get => Get<UInt32>(); set => Set(value); }
    public UInt32 CrossSubnetThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 CsvBalancer { get => Get<UInt32>(); set => Set(value); }
    public UInt32 CsvTimeToWait { get => Get<UInt32>(); set => Set(value); }
    public UInt32 DatabaseReadWriteMode { get => Get<UInt32>(); set => Set(value); }
    public UInt32 DefaultNetworkRole { get => Get<UInt32>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public String Domain { get => Get<String>(); set => Set(value); }
    public UInt32 DrainOnShutdown { get => Get<UInt32>(); set => Set(value); }
    public UInt64 DumpPolicy { get => Get<UInt64>(); set => Set(value); }
    public UInt32 DynamicQuorum { get => Get<UInt32>(); set => Set(value); }
    public ClusterSharedVolumesSetting EnableSharedVolumes { get => Get<ClusterSharedVolumesSetting>(); set => Set(value); }
    public UInt32 FixQuorum { get => Get<UInt32>(); set => Set(value); }
    public UInt32 GroupDependencyTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 HangRecoveryAction { get => Get<UInt32>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public UInt32 IgnorePersistentStateOnStartup { get => Get<UInt32>(); set => Set(value); }
    public UInt32 LogResourceControls { get => Get<UInt32>(); set => Set(value); }
    public UInt32 LowerQuorumPriorityNodeId { get => Get<UInt32>(); set => Set(value); }
    public UInt32 MaximumParallelMigrations { get => Get<UInt32>(); set => Set(value); }
    public UInt32 MessageBufferLength { get => Get<UInt32>(); set => Set(value); }
    public UInt32 MinimumNeverPreemptPriority { get => Get<UInt32>(); set => Set(value); }
    public UInt32 MinimumPreemptorPriority { get => Get<UInt32>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public UInt32 NetftIPSecEnabled { get => Get<UInt32>(); set => Set(value); }
    public UInt32 PlacementOptions { get => Get<UInt32>(); set => Set(value); }
    public UInt32 PlumbAllCrossSubnetRoutes { get => Get<UInt32>(); set => Set(value); }
    public String PreferredSite { get => Get<String>(); set => Set(value); }
    public UInt32 PreventQuorum { get => Get<UInt32>(); set => Set(value); }
    public UInt32 QuarantineDuration { get => Get<UInt32>(); set => Set(value); }
    public UInt32 QuarantineThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 QuorumArbitrationTimeMax { get => Get<UInt32>(); set => Set(value); }
    public DateTime RecentEventsResetTime { get => Get<DateTime>(); set => Set(value); }
    public UInt32 RequestReplyTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ResiliencyDefaultPeriod { get => Get<UInt32>(); set => Set(value); }
    public Nullable<ClusterResiliencyLevel> ResiliencyLevel { get => Get<Nullable<ClusterResiliencyLevel>>(); set => Set(value); }
    public UInt32 RouteHistoryLength { get => Get<UInt32>(); set => Set(value); }
    public UInt32 S2DBusTypes { get => Get<UInt32>(); set => Set(value); }
    public S2DCacheBehavior S2DCacheBehavior { get => Get<S2DCacheBehavior>(); set => Set(value); }
    public S2DCacheState S2DCacheDesiredState { get => Get<S2DCacheState>(); set => Set(value); }
    public UInt64 S2DCacheMetadataReserveBytes { get => Get<UInt64>(); set => Set(value); }
    public UInt32 S2DCachePageSizeKBytes { get => Get<UInt32>(); set => Set(value); }
    public UInt32 S2DEnabled { get => Get<UInt32>(); set => Set(value); }
    public UInt32 S2DIOLatencyThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 S2DOptimizations { get => Get<UInt32>(); set => Set(value); }
    public UInt32 WprSessionCount { get => Get<UInt32>(); set => Set(value); }
    public UInt32 WprSessionCoolOffTime { get => Get<UInt32>(); set => Set(value); }
    public UInt32 RolloutAudience { get => Get<UInt32>(); set => Set(value); }
    public UInt32 DpcWatchdogProfileSingleDpcThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 DpcWatchdogProfileCumulativeDpcThreshold { get => Get<UInt32>(); set => Set(value); }
    public Object GlobalWprSessionConfig { get => Get<Object>(); set => Set(value); }
    public UInt32 SameSubnetDelay { get => Get<UInt32>(); set => Set(value); }
    public UInt32 SameSubnetThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 SecurityLevel { get => Get<UInt32>(); set => Set(value); }
    public UInt32 SecurityLevelForStorage { get => Get<UInt32>(); set => Set(value); }
    public UInt32 SetSMBBandwidthLimit { get => Get<UInt32>(); set => Set(value); }
    public UInt32 SMBBandwidthLimitFactor { get => Get<UInt32>(); set => Set(value); }
    public Object SharedVolumeCompatibleFilters { get => Get<Object>(); set => Set(value); }
    public Object SharedVolumeIncompatibleFilters { get => Get<Object>(); set => Set(value); }
    public Byte[] SharedVolumeSecurityDescriptor { get => Get<Byte[]>(); set => Set(value); }
    public String SharedVolumesRoot { get => Get<String>(); set => Set(value); }
    public UInt32 SharedVolumeVssWriterOperationTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ShutdownTimeoutInMinutes { get => Get<UInt32>(); set => Set(value); }
    public UInt32 UseClientAccessNetworksForSharedVolumes { get => Get<UInt32>(); set => Set(value); }
    public UInt32 WitnessDatabaseWriteTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 WitnessDynamicWeight { get => Get<UInt32>(); set => Set(value); }
    public UInt32 WitnessRestartInterval { get => Get<UInt32>(); set => Set(value); }
    public Object EnabledEventLogs { get => Get<Object>(); set => Set(value); }
    public UInt32 UseRdmaForStorage { get => Get<UInt32>(); set => Set(value); }
    public UInt32 RdmaConnectionsPerInterfaceForStorage { get => Get<UInt32>(); set => Set(value); }
    public UInt32 AcceleratedNetworkingNodeReserve { get => Get<UInt32>(); set => Set(value); }
    public UInt32 AcceleratedNetworkingEnabled { get => Get<UInt32>(); set => Set(value); }
}

public partial class ClusterAccessRule : ClusterObject
{
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public System.Security.AccessControl.AccessControlType AccessControlType { get => Get<System.Security.AccessControl.AccessControlType>(); set => Set(value); }
    public ClusterRights ClusterRights { get => Get<ClusterRights>(); set => Set(value); }
    public System.Security.Principal.IdentityReference IdentityReference { get => Get<System.Security.Principal.IdentityReference>(); set => Set(value); }
}

public enum ClusterApplicationStatusInformation : ulong
{
    Locked = 1, Preempted = 2, Queued = 4, PhysicalResourcesLacking = 8, WaitingToStart = 16, EmbeddedFailure = 32,
    OfflineAntiAffinityConflict = 64, NetworkFailure = 128, Unmonitored = 256, WaitingForDependencies = 4096
}

public enum ClusterCloudType : int
{
    None = 0, Azure = 1, Mixed = 128, Unknown = -1
}

public partial class ClusterCryptoCheckpoint : ClusterObject
{
    public ClusterResource Resource { get => Get<ClusterResource>(); set => Set(value); }
    public String Key { get => Get<String>(); set => Set(value); }
    public String CryptoType { get => Get<String>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
}

public partial class ClusterDiskInfo : ClusterObject
{
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public UInt32 Number { get => Get<UInt32>(); set => Set(value); }
    public UInt64 Size { get => Get<UInt64>(); set => Set(value); }
    public ClusterDiskPartitionInfo[] Partitions { get => Get<ClusterDiskPartitionInfo[]>(); set => Set(value); }
}

public partial class ClusterDiskPartitionInfo : ClusterObject
{
}

public partial class ClusterGroup : ClusterObject
{
    public Object AntiAffinityClassNames { get => Get<Object>(); set => Set(value); }
    public UInt32 AutoFailbackType { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ColdStartSetting { get => Get<UInt32>(); set => Set(value); }
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public UInt32 DefaultOwner { get => Get<UInt32>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public GroupType GroupType { get => Get<GroupType>(); set => Set(value); }
    public UInt32 FailoverPeriod { get => Get<UInt32>(); set => Set(value); }
    public UInt32 FailoverThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 FailbackWindowEnd { get => Get<UInt32>(); set => Set(value); }
    public UInt32 FailbackWindowStart { get => Get<UInt32>(); set => Set(value); }
    public UInt32 FaultDomain { get => Get<UInt32>(); set => Set(value); }
    public Boolean IsCoreGroup { get => Get<Boolean>(); set => Set(value); }
    public UInt32 LockedFromMoving { get => Get<UInt32>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public ClusterNode OwnerNode { get => Get<ClusterNode>(); set => Set(value); }
    public UInt32 PersistentState { get => Get<UInt32>(); set => Set(value); }
    public UInt32 PlacementOptions { get => Get<UInt32>(); set => Set(value); }
    public Object PreferredSite { get => Get<Object>(); set => Set(value); }
    public UInt32 Priority { get => Get<UInt32>(); set => Set(value); }
    public UInt32 ResiliencyPeriod { get => Get<UInt32>(); set => Set(value); }
    public ClusterGroupState State { get => Get<ClusterGroupState>(); set => Set(value); }
    public ClusterApplicationStatusInformation StatusInformation { get => Get<ClusterApplicationStatusInformation>(); set => Set(value); }
    public UInt32 UpdateDomain { get => Get<UInt32>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
}

public enum ClusterGroupState : int
{
    Online = 0, Offline = 1, Failed = 2, PartialOnline = 3, Pending = 4, Unknown = -1
}

public partial class ClusterNetwork : ClusterObject
{
    public String Address { get => Get<String>(); set => Set(value); }
    public String AddressMask { get => Get<String>(); set => Set(value); }
    public Boolean AutoMetric { get => Get<Boolean>(); set => Set(value); }
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public Object Ipv4Addresses { get => Get<Object>(); set => Set(value); }
    public Object Ipv4PrefixLengths { get => Get<Object>(); set => Set(value); }
    public Object Ipv6Addresses { get => Get<Object>(); set => Set(value); }
    public Object Ipv6PrefixLengths { get => Get<Object>(); set => Set(value); }
    public UInt32 Metric { get => Get<UInt32>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public ClusterNetworkRole Role { get => Get<ClusterNetworkRole>(); set => Set(value); }
    public ClusterNetworkState State { get => Get<ClusterNetworkState>(); set => Set(value); }
}

public partial class ClusterNetworkInterface : ClusterObject
{
    public String Adapter { get => Get<String>(); set => Set(value); }
    public String AdapterId { get => Get<String>(); set => Set(value); }
    public String Address { get => Get<String>(); set => Set(value); }
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public UInt32 DhcpEnabled { get => Get<UInt32>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public Object Ipv4Addresses { get => Get<Object>(); set => Set(value); }
    public Object Ipv6Addresses { get => Get<Object>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public ClusterNetwork Network { get => Get<ClusterNetwork>(); set => Set(value); }
    public String Node { get => Get<String>(); set => Set(value); }
    public ClusterNetworkInterfaceState State { get => Get<ClusterNetworkInterfaceState>(); set => Set(value); }
}

public enum ClusterNetworkInterfaceState : int
{
    Unavailable = 0, Failed = 1, Unreachable = 2, Up = 3, Unknown = -1
}

public enum ClusterNetworkRole : int
{
    None = 0, Cluster = 1, Client = 2, ClusterAndClient = 3
}

public enum ClusterNetworkState : int
{
    Unavailable = 0, Down = 1, Partitioned = 2, Up = 3, Unknown = -1
}

public partial class ClusterNode : ClusterObject
{
    public UInt32 BuildNumber { get => Get<UInt32>(); set => Set(value); }
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public String CSDVersion { get => Get<String>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public ClusterNodeDrainStatus DrainStatus { get => Get<ClusterNodeDrainStatus>(); set => Set(value); }
    public UInt32 DrainTarget { get => Get<UInt32>(); set => Set(value); }
    public UInt32 DrainErrorCode { get => Get<UInt32>(); set => Set(value); }
    public ClusterNodeFailbackStatus FailbackStatus { get => Get<ClusterNodeFailbackStatus>(); set => Set(value); }
    public UInt32 DynamicWeight { get => Get<UInt32>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public UInt32 MajorVersion { get => Get<UInt32>(); set => Set(value); }
    public UInt32 MinorVersion { get => Get<UInt32>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public UInt32 NeedsPreventQuorum { get => Get<UInt32>(); set => Set(value); }
    public UInt32 NodeHighestVersion { get => Get<UInt32>(); set => Set(value); }
    public String NodeInstanceID { get => Get<String>(); set => Set(value); }
    public UInt32 NodeLowestVersion { get => Get<UInt32>(); set => Set(value); }
    public String NodeName { get => Get<String>(); set => Set(value); }
    public UInt32 NodeWeight { get => Get<UInt32>(); set => Set(value); }
    public Object FaultDomain { get => Get<Object>(); set => Set(value); }
    public String Model { get => Get<String>(); set => Set(value); }
    public String Manufacturer { get => Get<String>(); set => Set(value); }
    public String SerialNumber { get => Get<String>(); set => Set(value); }
    public ClusterNodeState State { get => Get<ClusterNodeState>(); set => Set(value); }
    public ClusterNodeStatusInformation StatusInformation { get => Get<ClusterNodeStatusInformation>(); set => Set(value); }
    public NodeType Type { get => Get<NodeType>(); set => Set(value); }
    public String UniqueID { get => Get<String>(); set => Set(value); }
    public NodeCloudType DetectedCloudPlatform { get => Get<NodeCloudType>(); set => Set(value); }
    public UInt32 HyperthreadingEnabled { get => Get<UInt32>(); set => Set(value); }
}

public enum ClusterNodeDrainStatus : int
{
    NotInitiated = 0, InProgress = 1, Completed = 2, Failed = 3
}

public enum ClusterNodeFailbackStatus : int
{
    NotInitiated = 0, InProgress = 1, Completed = 2, Failed = 3
}

public enum ClusterNodeState : int
{
    Up = 0, Down = 1, Paused = 2, Joining = 3, Unknown = -1
}

public enum ClusterNodeStatusInformation : int
{
    Normal = 0, Isolated = 1, Quarantined = 2, DrainInProgress = 4, DrainCompleted = 8, DrainFailed = 16, AvoidPlacement = 32,
    Unknown = -2147483648
}

public partial class ClusterOwnerNodeList : ClusterObject
{
    public ClusterObject ClusterObject { get => Get<ClusterObject>(); set => Set(value); }
    public System.Collections.Generic.ICollection<ClusterNode> OwnerNodes { get => Get<System.Collections.Generic.ICollection<ClusterNode>>(); set => Set(value); }
}

public enum ClusterParameterType : int
{
    Unknown = 0, ByteArray = 1, UInt32 = 2, String = 3, ExpandString = 4, StringCollection = 5, UInt64 = 6, Int32 = 7, ExpandedString = 8,
    Int64 = 10, UInt16 = 11, DateTime = 12
}

public partial class ClusterQuorumSettings : ClusterObject
{
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public ClusterResource QuorumResource { get => Get<ClusterResource>(); set => Set(value); }
    public ClusterQuorumType QuorumType { get => Get<ClusterQuorumType>(); set => Set(value); }
}

public enum ClusterQuorumType : int
{
    Unknown = 0, Majority = 1, DiskOnly = 2
}

public partial class ClusterRegistryCheckpoint : ClusterObject
{
    public ClusterResource Resource { get => Get<ClusterResource>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
}

public enum ClusterResiliencyLevel : int
{
    IsolateOnSpecialHeartbeat = 1, AlwaysIsolate = 2
}

public partial class ClusterResource : ClusterObject
{
    public ClusterResourceAndResourceTypeCharacteristics Characteristics { get => Get<ClusterResourceAndResourceTypeCharacteristics>(); set => Set(value); }
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public UInt32 DeadlockTimeout { get => Get<UInt32>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public Boolean IsCoreResource { get => Get<Boolean>(); set => Set(value); }
    public UInt32 EmbeddedFailureAction { get => Get<UInt32>(); set => Set(value); }
    public UInt32 IsAlivePollInterval { get => Get<UInt32>(); set => Set(value); }
    public Boolean IsNetworkClassResource { get => Get<Boolean>(); set => Set(value); }
    public Boolean IsStorageClassResource { get => Get<Boolean>(); set => Set(value); }
    public UInt64 LastOperationStatusCode { get => Get<UInt64>(); set => Set(value); }
    public UInt32 LooksAlivePollInterval { get => Get<UInt32>(); set => Set(value); }
    public Boolean MaintenanceMode { get => Get<Boolean>(); set => Set(value); }
    public UInt32 MonitorProcessId { get => Get<UInt32>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public ClusterGroup OwnerGroup { get => Get<ClusterGroup>(); set => Set(value); }
    public ClusterNode OwnerNode { get => Get<ClusterNode>(); set => Set(value); }
    public UInt32 PendingTimeout { get => Get<UInt32>(); set => Set(value); }
    public UInt32 PersistentState { get => Get<UInt32>(); set => Set(value); }
    public UInt64 ResourceSpecificData1 { get => Get<UInt64>(); set => Set(value); }
    public UInt64 ResourceSpecificData2 { get => Get<UInt64>(); set => Set(value); }
    public String ResourceSpecificStatus { get => Get<String>(); set => Set(value); }
    public ClusterResourceType ResourceType { get => Get<ClusterResourceType>(); set => Set(value); }
    public UInt32 RestartAction { get => Get<UInt32>(); set => Set(value); }
    public UInt32 RestartDelay { get => Get<UInt32>(); set => Set(value); }
    public UInt32 RestartPeriod { get => Get<UInt32>(); set => Set(value); }
    public UInt32 RestartThreshold { get => Get<UInt32>(); set => Set(value); }
    public UInt32 RetryPeriodOnFailure { get => Get<UInt32>(); set => Set(value); }
    public Boolean SeparateMonitor { get => Get<Boolean>(); set => Set(value); }
    public ClusterResourceState State { get => Get<ClusterResourceState>(); set => Set(value); }
    public ClusterResourceStatusInformation StatusInformation { get => Get<ClusterResourceStatusInformation>(); set => Set(value); }
}

public enum ClusterResourceAndResourceTypeCharacteristics : int
{
    Quorum = 1, DeleteRequiresAllNodes = 2, LocalQuorum = 4, LocalQuorumDebug = 8, RequiresStateChangeReason = 16, BroadcastDelete = 32,
    SingleClusterInstance = 64, SingleGroupInstance = 128, SharedVolumeCompatible = 256, PlacementAware = 512, MonitorDetach = 1024,
    MonitorReattach = 2048, OperationContext = 4096, Clones = 8192, NotPreemptable = 16384, NotifyNewOwner = 32768,
    SupportsUnmonitoredState = 65536, Infrastructure = 131072, CheckDrainVeto = 262144, DrainLocalOffline = 524288
}

public partial class ClusterResourceDependency : ClusterObject
{
    public ClusterResource Resource { get => Get<ClusterResource>(); set => Set(value); }
    public String DependencyExpression { get => Get<String>(); set => Set(value); }
}

public enum ClusterResourceState : int
{
    Inherited = 0, Initializing = 1, Online = 2, Offline = 3, Failed = 4, Pending = 128, OnlinePending = 129, OfflinePending = 130,
    Unknown = -1
}

public enum ClusterResourceStatusInformation : ulong
{
    Locked = 1, EmbeddedFailure = 2, InsufficientCpu = 4, InsufficientMemory = 8, InsufficientResources = 16, NetworkFailure = 32,
    Unmonitored = 64
}

public partial class ClusterResourceType : ClusterObject
{
    public Object AdminExtensions { get => Get<Object>(); set => Set(value); }
    public ClusterResourceAndResourceTypeCharacteristics Characteristics { get => Get<ClusterResourceAndResourceTypeCharacteristics>(); set => Set(value); }
    public Cluster Cluster { get => Get<Cluster>(); set => Set(value); }
    public UInt32 DeadlockTimeout { get => Get<UInt32>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
    public String DisplayName { get => Get<String>(); set => Set(value); }
    public String DllName { get => Get<String>(); set => Set(value); }
    public Object DumpLogQuery { get => Get<Object>(); set => Set(value); }
    public UInt64 DumpPolicy { get => Get<UInt64>(); set => Set(value); }
    public Object DumpServices { get => Get<Object>(); set => Set(value); }
    public Object EnabledEventLogs { get => Get<Object>(); set => Set(value); }
    public UInt64 WprStartAfter { get => Get<UInt64>(); set => Set(value); }
    public Object WprProfiles { get => Get<Object>(); set => Set(value); }
    public String Id { get => Get<String>(); set => Set(value); }
    public UInt32 IsAlivePollInterval { get => Get<UInt32>(); set => Set(value); }
    public UInt32 LooksAlivePollInterval { get => Get<UInt32>(); set => Set(value); }
    public UInt32 MaximumMonitors { get => Get<UInt32>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public UInt32 PendingTimeout { get => Get<UInt32>(); set => Set(value); }
}

public enum ClusterRights : int
{
    None = 0, Read = 1, Full = 2
}

public partial class ClusterSharedVolume : ClusterObject
{
    public String Id { get => Get<String>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public ClusterNode OwnerNode { get => Get<ClusterNode>(); set => Set(value); }
    public System.Collections.Generic.ICollection<ClusterSharedVolumeInfo> SharedVolumeInfo { get => Folders; set => Set(value); }
    public ClusterResourceState State { get => Get<ClusterResourceState>(); set => Set(value); }
}

public enum ClusterSharedVolumeBlockRedirectedIOReason : int
{
    NotBlockRedirected = 0, NoDiskConnectivity = 1, StorageSpaceNotAttached = 2, VolumeReplicationEnabled = 4
}

public enum ClusterSharedVolumeFileSystemRedirectedIOReasons : int
{
    NotFileSystemRedirected = 0, UserRequest = 1, IncompatibleFileSystemFilter = 2, IncompatibleVolumeFilter = 4, FileSystemTiering = 8,
    BitLockerInitializing = 16, FileSystemReFs = 32
}

public partial class ClusterSharedVolumeInfo : ClusterObject
{
    public String FriendlyVolumeName => Get<String>();
}

public enum ClusterSharedVolumesSetting : int
{
    Disabled = 0, Enabled = 1
}

public enum ClusterSharedVolumeState : int
{
    Unavailable = 0, Paused = 1, Direct = 2, FileSystemRedirected = 3, BlockRedirected = 4
}

public partial class ClusterSharedVolumeStateInfo : ClusterObject
{
    public ClusterSharedVolumeBlockRedirectedIOReason BlockRedirectedIOReason { get => Get<ClusterSharedVolumeBlockRedirectedIOReason>(); set => Set(value); }
    public ClusterSharedVolumeFileSystemRedirectedIOReasons FileSystemRedirectedIOReason { get => Get<ClusterSharedVolumeFileSystemRedirectedIOReasons>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
    public String Node { get => Get<String>(); set => Set(value); }
    public ClusterSharedVolumeState StateInfo { get => Get<ClusterSharedVolumeState>(); set => Set(value); }
    public String VolumeFriendlyName { get => Get<String>(); set => Set(value); }
    public String VolumeName { get => Get<String>(); set => Set(value); }
}

public partial class ClusterTestInfo : ClusterObject
{
    public String Category { get => Get<String>(); set => Set(value); }
    public String DisplayName { get => Get<String>(); set => Set(value); }
    public String Description { get => Get<String>(); set => Set(value); }
}

public partial class ClusterVMMonitoredItem : ClusterObject
{
    public String VMName { get => Get<String>(); set => Set(value); }
    public String Name { get => Get<String>(); set => Set(value); }
}

public enum GroupType : uint
{
    Cluster = 1, AvailableStorage = 2, Temporary = 3, ClusterSharedVolume = 4, ClusterStoragePool = 5, FileServer = 100, PrintServer = 101,
    DhcpServer = 102, Dtc = 103, Msmq = 104, Wins = 105, StandAloneDfs = 106, GenericApplication = 107, GenericService = 108,
    GenericScript = 109, IScsiNameService = 110, VirtualMachine = 111, TsSessionBroker = 112, IScsiTarget = 113, ScaleoutFileServer = 114,
    VMReplicaBroker = 115, TaskScheduler = 116, ClusterAwareUpdating = 117, ScaleoutCluster = 118, StorageReplica = 119,
    VirtualMachineReplicationCoordinator = 120, CrossClusterOrchestrator = 121, InfrastructureFileServer = 122, CoreSddc = 123,
    UserManager = 124, KeyValueStoreManager = 125, HcsVirtualMachine = 126, MetaVirtualMachine = 127, Unknown = 9999
}

public enum NodeCloudType : int
{
    None = 0, Azure = 1, Unknown = -1
}

public enum NodeType : int
{
    Node = 0, StorageNode = 1
}

public enum ResumeClusterNodeFailbackType : int
{
    NoFailback = 0, Immediate = 1, Policy = 2
}

public enum S2DCacheBehavior : ulong
{
    Dormant = 1, SkipSpindlePartitionsRemovalOnDisable = 2, SkipFlashPartitionsRemovalOnDisable = 4, CacheModeHddRead = 8,
    CacheModeHddWrite = 16, CacheModeSsdread = 32, CacheModeSsdWrite = 64, Default = 88, UseScmForCapacity = 128
}

public enum S2DCacheState : int
{
    Disabled = 0, Enabled = 2, ReadOnly = 4, ReadWrite = 12, Provisioning = 14, ProvisioningFlash = 15, ProvisioningSpinningMedia = 20,
    Disabling = 120, Dormant = 200, IneligibleNoDisks = 1001, IneligibleNoFlash = 1002, IneligibleNotMixedMedia = 1003
}
