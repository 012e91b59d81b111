//! Several domains and the trusts between them (`chains:T-10`).
//!
//! An account of the estate's own domain is named by its `sAMAccountName`, and one of another domain by
//! `WEST\name`. So namesakes in two domains are two accounts, and a name says where its account is.

/// The maximum number of trusts in an estate, and of domains that it shows without a trust.
pub const MAX_TRUSTS: usize = 500;

/// The reach of a trust.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TrustKind {
    /// Both domains are in one forest, in which all domains trust each other.
    WithinForest,
    /// The trust covers all domains of two forests.
    Forest,
    /// The trust covers two domains only.
    External,
}

impl TrustKind {
    /// Each kind with its keyword in estate files, in declaration order.
    pub const NAMED: [(&'static str, TrustKind); 3] = [
        ("within-forest", TrustKind::WithinForest),
        ("forest", TrustKind::Forest),
        ("external", TrustKind::External),
    ];

    /// Returns the kind's keyword in estate files.
    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }
}

/// One direction between two domains, by their DNS names in lower case.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TrustDirection {
    /// The domain of the users.
    pub trusted: String,
    /// The domain of the servers.
    pub trusting: String,
}

impl TrustDirection {
    /// Returns the opposite direction.
    #[must_use]
    pub fn reversed(&self) -> TrustDirection {
        TrustDirection { trusted: self.trusting.clone(), trusting: self.trusted.clone() }
    }
}

/// A trust. Its settings hold for its own direction; the other has the defaults, unless it is listed too.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trust {
    /// The two domains.
    pub direction: TrustDirection,
    /// The reach of the trust.
    pub kind: TrustKind,
    /// Whether there is no trust in the other direction.
    pub is_one_way: bool,
    /// Whether the users' TGTs may be forwarded to the trusting side (`chains:T-11`).
    pub enables_tgt_delegation: bool,
    /// Whether users need the right "Allowed to authenticate" on each server (`chains:T-17`).
    pub is_selective: bool,
    /// Further DNS suffixes that are routed to the trusting forest, in lower case (`chains:T-18`).
    pub name_suffixes: Vec<String>,
}

impl Trust {
    /// Creates a two-way trust with the default settings.
    pub fn new(direction: TrustDirection, kind: TrustKind) -> Trust {
        Trust {
            direction,
            kind,
            is_one_way: false,
            enables_tgt_delegation: false,
            is_selective: false,
            name_suffixes: Vec::new(),
        }
    }
}

/// The way from the domain of a user to that of a server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TrustPath<'a> {
    /// Both are in one domain or forest.
    SameForest,
    /// The way leads over a forest trust or an external trust.
    Across(Crossing<'a>),
    /// The server's domain does not trust the user's.
    Untrusted,
    /// The estate shows this domain, and states no trust with it.
    Unstated(&'a str),
}

impl<'a> TrustPath<'a> {
    /// Returns the trust between forests that the path leads over, if it does.
    pub fn crossing(self) -> Option<Crossing<'a>> {
        if let TrustPath::Across(crossing) = self { Some(crossing) } else { None }
    }

    /// Whether a referral along the path keeps the flag ok-as-delegate (`chains:T-11`).
    pub fn lets_tgts_cross(self) -> bool {
        self.crossing()
            .is_none_or(|crossing| crossing.settings().is_some_and(|set| set.enables_tgt_delegation))
    }

    pub(crate) fn is_selective(self) -> bool {
        self.crossing().and_then(Crossing::settings).is_some_and(|trust| trust.is_selective)
    }

    pub(crate) fn is_external(self) -> bool {
        self.crossing().is_some_and(|crossing| crossing.trust.kind == TrustKind::External)
    }
}

/// A trust between forests, in the direction in which it is used.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Crossing<'a> {
    trust: &'a Trust,
    is_reversed: bool,
}

impl<'a> Crossing<'a> {
    /// Returns the domains at the two ends of the trust.
    pub fn direction(self) -> TrustDirection {
        if self.is_reversed { self.trust.direction.reversed() } else { self.trust.direction.clone() }
    }

    fn settings(self) -> Option<&'a Trust> {
        (!self.is_reversed).then_some(self.trust)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct KnownDomain {
    dns_name: String,
    /// The text before the backslash in the names of its accounts.
    prefix: String,
    /// A number that the domains of one forest share.
    forest: usize,
    has_trust: bool,
}

/// The domains of an estate and their trusts. The default is one domain.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Trusts {
    /// The estate's own domain, then the others. Empty if there is no other.
    domains: Vec<KnownDomain>,
    trusts: Vec<Trust>,
    /// The further names by which accounts are written, each with the position of its domain.
    aliases: Vec<(String, usize)>,
}

pub(super) static ONE_DOMAIN: Trusts =
    Trusts { domains: Vec::new(), trusts: Vec::new(), aliases: Vec::new() };

/// Returns the `sAMAccountName` in the name of an account of any domain.
pub fn logon_name(account: &str) -> &str {
    account.rsplit('\\').next().unwrap_or(account)
}

/// Returns the name of the account `name` that is in the same domain as `other`.
pub(crate) fn in_domain_of(other: &str, name: &str) -> String {
    format!("{}{name}", &other[..other.len() - logon_name(other).len()])
}

impl Trusts {
    /// Creates the domains that `trusts` name, beside the estate's own.
    pub fn new(own_domain: &str, trusts: Vec<Trust>) -> Trusts {
        let mut all = Trusts::default();
        for trust in trusts {
            for domain in [&trust.direction.trusted, &trust.direction.trusting] {
                all.add_domain(own_domain, domain, first_label(domain));
            }
            all.add_trust(trust);
        }
        all
    }

    /// Adds a domain, if it is new. Its accounts are written with `prefix`, unless that is taken.
    pub fn add_domain(&mut self, own_domain: &str, dns_name: &str, prefix: &str) {
        for (name, prefix) in [(own_domain, first_label(own_domain)), (dns_name, prefix)] {
            if self.position(name).is_none() {
                let is_taken = self.domains.iter().any(|known| known.prefix.eq_ignore_ascii_case(prefix));
                self.domains.push(KnownDomain {
                    dns_name: name.to_lowercase(),
                    prefix: if is_taken { name.to_lowercase() } else { prefix.to_uppercase() },
                    forest: self.domains.len(),
                    has_trust: self.domains.is_empty(),
                });
            }
        }
    }

    /// Takes a NetBIOS name or a UPN suffix for the domain of a computer, unless it stands for a domain already.
    pub fn add_alias(&mut self, alias: &str, host: &str) {
        if !self.is_one_domain() && !self.knows(alias) {
            self.aliases.push((alias.to_owned(), self.position_of_host(host)));
        }
    }

    /// Iterates over the aliases, each with the DNS name of its domain.
    pub(crate) fn aliases(&self) -> impl Iterator<Item = (&str, &str)> {
        self.aliases.iter().map(|(alias, at)| (alias.as_str(), self.domains[*at].dns_name.as_str()))
    }

    /// Whether a name is the DNS name, the prefix or an alias of a domain.
    pub fn knows(&self, domain: &str) -> bool {
        self.position_of_name(domain).is_some()
    }

    pub(crate) fn add_trust(&mut self, trust: Trust) {
        let ends = [&trust.direction.trusted, &trust.direction.trusting].map(|name| self.position(name));
        if let [Some(one), Some(other)] = ends {
            (self.domains[one].has_trust, self.domains[other].has_trust) = (true, true);
            let (kept, joined) = (self.domains[one].forest, self.domains[other].forest);
            for domain in self.domains.iter_mut().filter(|_| trust.kind == TrustKind::WithinForest) {
                domain.forest = if domain.forest == joined { kept } else { domain.forest };
            }
        }
        self.trusts.push(trust);
    }

    /// Returns the trusts, in the order of the estate file.
    pub fn all(&self) -> &[Trust] {
        &self.trusts
    }

    /// Returns the index in [`Self::all`] of the trust that is stated for exactly this direction.
    pub fn index_of(&self, direction: &TrustDirection) -> Option<usize> {
        self.trusts.iter().position(|trust| trust.direction == *direction)
    }

    /// Returns the trust of a direction. A missing one is added, with the kind of its opposite or else `kind`.
    pub(crate) fn get_or_insert(&mut self, direction: &TrustDirection, kind: TrustKind) -> &mut Trust {
        let at = self.index_of(direction).unwrap_or_else(|| {
            let kind = self.index_of(&direction.reversed()).map_or(kind, |at| self.trusts[at].kind);
            self.add_trust(Trust::new(direction.clone(), kind));
            self.trusts.len() - 1
        });
        &mut self.trusts[at]
    }

    /// Whether the estate has only its own domain.
    pub fn is_one_domain(&self) -> bool {
        self.domains.is_empty()
    }

    /// Iterates over the DNS names of all domains; over none if there is only one.
    pub fn domain_names(&self) -> impl Iterator<Item = &str> {
        self.domains.iter().map(|domain| domain.dns_name.as_str())
    }

    /// Returns the name of the account `name` of a domain, which is given by its prefix or its DNS name. An
    /// unknown domain is taken for the estate's own.
    pub(crate) fn account_in(&self, domain: &str, name: &str) -> String {
        self.qualify(self.position_of_name(domain).unwrap_or(0), name)
    }

    /// Returns the DNS name of a computer's domain; `None` if there is only one domain.
    pub fn domain_of_host(&self, host: &str) -> Option<&str> {
        Some(&self.domains.get(self.position_of_host(host))?.dns_name)
    }

    /// Returns the DNS name of an account's domain; `None` if there is only one domain.
    pub fn domain_of_account(&self, account: &str) -> Option<&str> {
        Some(&self.domains.get(self.position_of_account(account))?.dns_name)
    }

    /// Returns the direction from the domain of the account `user` to that of the account `server`.
    pub(crate) fn direction(&self, user: &str, server: &str) -> TrustDirection {
        let [trusted, trusting] =
            [user, server].map(|account| self.domain_of_account(account).unwrap_or_default().to_owned());
        TrustDirection { trusted, trusting }
    }

    /// Whether two accounts are in one domain.
    pub fn share_domain(&self, one: &str, other: &str) -> bool {
        self.position_of_account(one) == self.position_of_account(other)
    }

    /// Whether two accounts are in one forest.
    pub fn share_forest(&self, one: &str, other: &str) -> bool {
        let forest = |account| self.domains.get(self.position_of_account(account)).map(|known| known.forest);
        forest(one) == forest(other)
    }

    /// Finds the way from the domain of the account `user` to that of the account `server`.
    pub fn path(&self, user: &str, server: &str) -> TrustPath<'_> {
        if self.share_forest(user, server) {
            return TrustPath::SameForest;
        }
        let [from, to] = [user, server].map(|account| &self.domains[self.position_of_account(account)]);
        if let Some(domain) = [to, from].into_iter().find(|domain| !domain.has_trust) {
            return TrustPath::Unstated(&domain.dns_name);
        }
        let covers = |trust: &Trust, end: &str, domain: &KnownDomain| match trust.kind {
            TrustKind::Forest => {
                self.position(end).is_some_and(|at| self.domains[at].forest == domain.forest)
            }
            TrustKind::External | TrustKind::WithinForest => end == domain.dns_name,
        };
        let crossings = self.trusts.iter().flat_map(|trust| {
            let TrustDirection { trusted, trusting } = &trust.direction;
            let is_forward = covers(trust, trusted, from) && covers(trust, trusting, to);
            let is_reversed =
                !trust.is_one_way && covers(trust, trusting, from) && covers(trust, trusted, to);
            (is_forward || is_reversed).then_some(Crossing { trust, is_reversed })
        });
        crossings
            .min_by_key(|crossing| (crossing.trust.kind != TrustKind::Forest, crossing.is_reversed))
            .map_or(TrustPath::Untrusted, TrustPath::Across)
    }

    /// Whether a forest trust routes the name of a host from the forest of the account `user` to that of `server`
    /// (`chains:T-18`). A forest keeps its own names, unless a longer suffix is routed.
    pub(crate) fn routes(&self, crossing: Crossing<'_>, host: &str, [user, server]: [&str; 2]) -> bool {
        let fit = |suffix: &str| is_at_or_below(host, suffix).then_some(suffix.len());
        let added = crossing.settings().into_iter().flat_map(|trust| &trust.name_suffixes);
        let routed = self.names_in_forest_of(server).chain(added.map(String::as_str)).filter_map(fit).max();
        routed > self.names_in_forest_of(user).filter_map(fit).max()
    }

    /// Whether the forest of the account `server` can claim a DNS suffix, because it overlaps no name of another.
    pub(crate) fn can_claim(&self, suffix: &str, server: &str) -> bool {
        let overlaps = |name: &&str| is_at_or_below(suffix, name) || is_at_or_below(name, suffix);
        self.domain_names()
            .filter(overlaps)
            .all(|name| self.names_in_forest_of(server).any(|own| own == name))
    }

    fn names_in_forest_of(&self, account: &str) -> impl Iterator<Item = &str> {
        let forest = self.domains[self.position_of_account(account)].forest;
        self.domains
            .iter()
            .filter(move |domain| domain.forest == forest)
            .map(|domain| domain.dns_name.as_str())
    }

    pub(crate) fn qualify(&self, domain: usize, name: &str) -> String {
        if domain == 0 { name.to_owned() } else { format!(r"{}\{name}", self.domains[domain].prefix) }
    }

    fn position(&self, dns_name: &str) -> Option<usize> {
        self.domains.iter().position(|domain| domain.dns_name.eq_ignore_ascii_case(dns_name))
    }

    fn position_of_name(&self, domain: &str) -> Option<usize> {
        let by_prefix = || self.domains.iter().position(|known| known.prefix.eq_ignore_ascii_case(domain));
        let by_alias = || Some(self.aliases.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(domain))?.1);
        self.position(domain).or_else(by_prefix).or_else(by_alias)
    }

    fn position_of_account(&self, account: &str) -> usize {
        let position = |(prefix, _): (&str, &str)| {
            self.domains.iter().position(|domain| domain.prefix.eq_ignore_ascii_case(prefix))
        };
        account.split_once('\\').and_then(position).unwrap_or(0)
    }

    pub(crate) fn position_of_host(&self, host: &str) -> usize {
        let suffix = host.split_once('.').map_or("", |(_, suffix)| suffix);
        let above = self.domains.iter().enumerate().filter(|(_, one)| is_at_or_below(suffix, &one.dns_name));
        above.max_by_key(|(_, domain)| domain.dns_name.len()).map_or(0, |(at, _)| at)
    }
}

fn first_label(dns_name: &str) -> &str {
    dns_name.split('.').next().unwrap_or(dns_name)
}

/// Whether a DNS name is `suffix`, or ends with it.
pub(crate) fn is_at_or_below(name: &str, suffix: &str) -> bool {
    let mut labels = name.rsplit('.');
    suffix.rsplit('.').all(|wanted| labels.next().is_some_and(|label| label.eq_ignore_ascii_case(wanted)))
}
