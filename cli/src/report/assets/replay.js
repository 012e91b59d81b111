// Animates a timeline of cluster.html: a playhead runs over the lanes, and the roles move in the drawing.
// The page is complete without this script. It never parses markup, so no name can become code.

/** Milliseconds in which a replay runs from its first moment to its last. */
const PLAY_TIME = 9000;
/** Milliseconds between two moments where the user prefers reduced motion. */
const STEP_TIME = 1500;
const MOVE_TIME = 450;
/** The width of the axis, in the unit of its positions. */
const AXIS_WIDTH = 1000;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children Strings become text.
 */
function create(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/**
 * @param {string} label
 * @param {() => void} onClick
 * @param {Record<string, string>} attributes
 */
function createButton(label, onClick, attributes = {}) {
  const button = create("button", { type: "button", ...attributes }, label);
  button.addEventListener("click", onClick);
  return button;
}

/**
 * @param {ParentNode} parent
 * @param {string} selector
 */
function all(parent, selector) {
  return /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);
}

/**
 * Finds an element that the templates always write.
 * @param {ParentNode} parent
 * @param {string} selector
 */
function one(parent, selector) {
  return /** @type {HTMLElement} */ (parent.querySelector(selector));
}

/** @param {number} ms */
function formatClock(ms) {
  const seconds = Math.round(ms / 1000);
  if (seconds < 120) return `${Math.round(ms / 100) / 10} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return `${Math.floor(seconds / 3600)} h ${Math.floor(seconds / 60) % 60} min`;
}

/** Shows the status of each lane in a drawing. */
class Drawing {
  /**
   * @param {HTMLElement} element
   * @param {HTMLElement} timeline
   */
  constructor(element, timeline) {
    this.element = element;
    this.replicaChanges = all(timeline, "[data-of-replica]");
    this.secondOwners = all(timeline, "[data-second-owner]").map((period) => {
      const parts = [create("b", {}, period.textContent ?? ""), create("span", { class: "status" }, "still runs here")];
      return { period: period.dataset, copy: create("li", { class: "role second", "data-state": "wrong" }, ...parts) };
    });
    // A role without a lane would seem to stay online, although it may be among those that are interrupted.
    if ("lacksRoles" in timeline.dataset) for (const role of all(element, ".role")) role.remove();
  }

  /** @param {string | undefined} name */
  node(name) {
    return all(this.element, ".node").find((node) => node.dataset.node === name);
  }

  /**
   * Finds a role, or adds one that a crowded node does not list.
   * @param {string} name
   */
  role(name) {
    const drawn = all(this.element, ".role").find((role) => role.dataset.role === name);
    return drawn ?? create("li", { class: "role", "data-role": name }, create("b", {}, name), create("span", { class: "status" }));
  }

  /**
   * @param {DOMStringMap} lane The kind and the name of a lane.
   * @param {DOMStringMap} status The state, label and node of one of its segments.
   */
  show({ kind, name = "" }, { state, label = "", node }) {
    const part = kind === "role" ? this.role(name) : kind === "node" ? this.node(name) : one(this.element, ".witness");
    if (!part) return;
    part.dataset.state = state;
    one(part, ".status").textContent = label;
    const owner = kind === "role" && this.node(node);
    if (owner && !owner.contains(part)) this.move(part, owner);
  }

  /**
   * Shows what has no lane: the replicas, and the roles that run on both sides of a split.
   * @param {number} ms The moment; -1 before the first.
   */
  showMoment(ms) {
    const past = this.replicaChanges.filter((change) => Number(change.dataset.from) <= ms);
    for (const [number, change] of new Map(past.map((change) => [change.dataset.ofReplica, change]))) {
      const replica = one(this.element, `[data-replica="${number}"]`);
      if (!replica) continue;
      one(replica, "small").textContent = change.textContent;
      this.place(replica, change.dataset.on);
    }
    for (const { period, copy } of this.secondOwners) {
      if (Number(period.from) <= ms && ms < Number(period.to)) this.place(copy, period.secondOwner);
      else copy.remove();
    }
  }

  /**
   * @param {HTMLElement} part
   * @param {string | undefined} name The name of a node.
   */
  place(part, name) {
    const node = this.node(name);
    if (node && !node.contains(part)) one(node, ".owned").prepend(part);
  }

  /**
   * @param {HTMLElement} role
   * @param {HTMLElement} owner
   */
  move(role, owner) {
    const from = role.getBoundingClientRect();
    one(owner, ".owned").prepend(role);
    if (reducedMotion.matches || from.width === 0) return;
    const to = role.getBoundingClientRect();
    const translate = [`${from.x - to.x}px ${from.y - to.y}px`, "0 0"];
    role.animate({ translate, zIndex: [1, 1] }, { duration: MOVE_TIME, easing: "ease-in-out" });
  }
}

/** The controls of one timeline. Positions are in thousandths of the axis. */
class Player {
  /**
   * @param {HTMLElement} timeline
   * @param {HTMLElement} drawing
   */
  constructor(timeline, drawing) {
    this.drawing = new Drawing(drawing, timeline);
    this.points = (timeline.dataset.axis ?? "").trim().split(" ").map((point) => {
      const [ms, position] = point.split(":").map(Number);
      return { ms, position };
    });
    this.lanes = all(timeline, ".lane").map((lane) => ({ lane, segments: all(lane, "[data-state]") }));
    this.events = all(timeline, ".events [data-ms]");
    this.end = this.points[this.points.length - 1].position;
    this.position = 0;
    this.frame = 0;

    this.playButton = createButton("Play", () => (this.frame ? this.pause() : this.play()), { class: "primary" });
    this.slider = create("input", { type: "range", min: "0", max: String(AXIS_WIDTH), "aria-label": "Moment of the replay" });
    this.clock = create("span", { class: "clock" });
    this.playhead = create("i", { class: "playhead" });
    const steps = [createButton("Earlier", () => this.step(-1)), createButton("Later", () => this.step(1))];
    timeline.before(create("div", { class: "controls" }, this.playButton, ...steps, this.slider, this.clock));
    const track = create("div", { class: "track" }, this.playhead);
    one(timeline, ".lanes").append(track);
    this.listen(track);
    this.reserveHeight(drawing);
  }

  /** @param {HTMLElement} track */
  listen(track) {
    this.slider.addEventListener("input", () => this.jump(Number(this.slider.value)));
    this.slider.addEventListener("keydown", (event) => {
      const direction = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
      if (!direction) return;
      event.preventDefault();
      this.step(direction);
    });
    /** @param {PointerEvent} event */
    const drag = (event) => {
      if (event.buttons !== 1) return;
      const { x, width } = track.getBoundingClientRect();
      this.jump(((event.clientX - x) / width) * AXIS_WIDTH);
    };
    track.addEventListener("pointerdown", drag);
    track.addEventListener("pointermove", drag);
    for (const event of this.events) {
      const point = this.points.find(({ ms }) => ms === Number(event.dataset.ms));
      event.addEventListener("click", () => this.jump(point?.position ?? 0));
    }
  }

  /**
   * Gives the drawing its greatest height, so that the controls below it stay in place while roles move.
   * @param {HTMLElement} drawing
   */
  reserveHeight(drawing) {
    const heights = [...this.points.map(({ position }) => position), 0].map((position) => {
      this.seek(position);
      return drawing.offsetHeight;
    });
    drawing.style.minHeight = `${Math.max(...heights)}px`;
    for (const animation of drawing.getAnimations({ subtree: true })) animation.cancel();
  }

  /**
   * Converts a position to simulated time; null before the first moment.
   * @param {number} position
   */
  timeAt(position) {
    const index = this.points.findLastIndex((point) => point.position <= position);
    const [from, to] = [this.points[index], this.points[index + 1]];
    if (!from || !to) return from?.ms ?? null;
    return from.ms + ((to.ms - from.ms) * (position - from.position)) / (to.position - from.position);
  }

  /** @param {number} position */
  seek(position) {
    this.position = Math.min(Math.max(position, 0), AXIS_WIDTH);
    this.playhead.style.left = `${(this.position / AXIS_WIDTH) * 100}%`;
    this.slider.value = String(this.position);
    for (const { lane, segments } of this.lanes) {
      const current = segments.findLast((segment) => Number(segment.dataset.position) <= this.position);
      this.drawing.show(lane.dataset, (current ?? segments[0]).dataset);
    }
    const ms = this.timeAt(this.position);
    this.drawing.showMoment(ms ?? -1);
    const past = this.events.filter((event) => ms !== null && Number(event.dataset.ms) <= ms);
    const current = past.filter((event) => event.dataset.ms === past[past.length - 1].dataset.ms);
    for (const event of this.events) {
      event.classList.toggle("later", !past.includes(event));
      event.ariaCurrent = current.includes(event) ? "step" : null;
    }
    this.clock.textContent = ms === null ? "before" : formatClock(ms);
    const sentences = current.map((event) => one(event, "span").textContent);
    this.slider.ariaValueText = [this.clock.textContent, ...sentences].join(" ");
  }

  /** @param {number} position */
  jump(position) {
    this.pause();
    this.seek(position);
  }

  /** @param {number} direction */
  neighbor(direction) {
    const positions = this.points.map(({ position }) => position);
    if (direction > 0) return positions.find((position) => position > this.position) ?? this.end;
    return positions.findLast((position) => position < this.position) ?? 0;
  }

  /** @param {number} direction 1 for the next moment, -1 for the one before. */
  step(direction) {
    this.jump(this.neighbor(direction));
  }

  play() {
    if (this.position >= this.end) this.seek(0);
    this.playButton.textContent = "Pause";
    let last = performance.now();
    const advance = () => {
      const now = performance.now();
      if (!reducedMotion.matches || now - last >= STEP_TIME) {
        const distance = ((now - last) / PLAY_TIME) * AXIS_WIDTH;
        this.seek(reducedMotion.matches ? this.neighbor(1) : Math.min(this.position + distance, this.end));
        last = now;
      }
      if (this.position >= this.end) this.pause();
      else this.frame = requestAnimationFrame(advance);
    };
    this.frame = requestAnimationFrame(advance);
  }

  pause() {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    this.playButton.textContent = "Play";
  }
}

// The page of `what-if` has one replay, below its drawing.
for (const section of all(document, ".standalone")) {
  new Player(one(section, ".timeline"), one(section, ".cluster")).play();
}

export { Player, all, create, createButton, one };
