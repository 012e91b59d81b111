// Runs the double-hop lab. It decides nothing: every result is looked up in the data of the page.

/**
 * @typedef {{ id: string, label: string, note: string?, warning: string? }} Option
 * @typedef {{ id: string, title: string, options: Option[] }} Setting
 * @typedef {{ outcome: number, exchanges: number[], estate: number[] }} State
 * @typedef {{ id: string, parties: string[], settings: Setting[], states: Record<string, State> }} Experiment
 * @typedef {{ hop: number, to: number, credential: string, label: string, is_refused: boolean, text: string }} Exchange
 * @typedef {{ change: string, powershell: string?, cautions: string[] }} Fix
 * @typedef {{ failing_hop: number?, is_disputed: boolean, summary: string, causes: string[], message: string?,
 *   computers: string[], fix: Fix? }} Outcome
 */

const DOMAIN_CONTROLLER = 0;
const LANES = 4;
/** Milliseconds in which a credential travels from one party to another. */
const TRAVEL_TIME = 750;
/** Milliseconds to read an exchange before the next one starts. */
const READING_TIME = 1300;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * Finds an element that the template always writes.
 * @param {ParentNode} parent
 * @param {string} selector
 */
function find(parent, selector) {
  return /** @type {HTMLElement} */ (parent.querySelector(selector));
}

/**
 * @param {ParentNode} parent
 * @param {string} selector
 */
function findAll(parent, selector) {
  return /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);
}

/**
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} children Strings become text.
 */
function element(tag, className, ...children) {
  const created = document.createElement(tag);
  if (className) created.className = className;
  created.append(...children);
  return created;
}

/** @param {string} text Text in which backticks enclose names. */
function prose(text) {
  return text.split("`").map((part, index) => (index % 2 ? element("code", "", part) : part));
}

/** @param {string} text */
function paragraph(text) {
  return element("p", "", ...prose(text));
}

/** @param {string} text */
function warning(text) {
  const flag = element("p", "flag", element("b", "", "Weakens security. "), text);
  flag.dataset.state = "wrong";
  return flag;
}

/** @type {{ experiments: Experiment[], outcomes: Outcome[], exchanges: Exchange[], lines: string[] }} */
const data = JSON.parse(find(document, "#data").textContent ?? "");

/** One row of the sequence diagram. */
class Row {
  /**
   * @param {Exchange} exchange
   * @param {boolean} startsHop
   */
  constructor(exchange, startsHop) {
    this.exchange = exchange;
    // The domain controller sends a ticket back to whoever asked. Everything else stays where it was sent.
    this.isIssued = exchange.to === DOMAIN_CONTROLLER && !exchange.is_refused;
    const [start, end] = this.isIssued ? [exchange.to, exchange.hop] : [exchange.hop, exchange.to];
    this.title = element("b", "");
    this.credential = element("span", "credential", this.title, exchange.label);
    this.credential.dataset.kind = exchange.credential;
    const track = element("div", "track", element("span", end < start ? "line leftward" : "line"), this.credential);
    track.style.setProperty("--start", String(start));
    track.style.setProperty("--end", String(end));
    track.ariaHidden = "true";
    const hop = startsHop ? [element("b", "", `Hop ${exchange.hop}. `)] : [];
    this.item = element("li", startsHop ? "first-of-hop" : "", track, element("p", "", ...hop, ...prose(exchange.text)));
    this.settle();
  }

  /** Shows the row as it is after the exchange. */
  settle() {
    const { credential, is_refused, to } = this.exchange;
    this.item.classList.remove("requesting", "traveling");
    this.item.classList.toggle("refused", is_refused);
    this.title.textContent = !is_refused ? credential : to === DOMAIN_CONTROLLER ? "✕ No ticket" : `✕ ${credential}`;
  }

  /** Sends the request to the domain controller, if there is one, and then the credential. */
  async animate() {
    const { credential, hop, to } = this.exchange;
    const isRequest = to === DOMAIN_CONTROLLER;
    this.item.classList.remove("refused");
    await this.travel(hop, to, isRequest ? "requesting" : "traveling", isRequest ? "Request" : credential);
    if (this.isIssued) await this.travel(to, hop, "traveling", credential);
    this.settle();
  }

  /** Lets the credential arrive at once. */
  hurry() {
    for (const animation of this.credential.getAnimations()) animation.finish();
  }

  /**
   * @param {number} from
   * @param {number} to
   * @param {string} phase
   * @param {string} title
   */
  async travel(from, to, phase, title) {
    this.title.textContent = title;
    this.item.classList.add(phase);
    const left = [from, to].map((lane) => `${((lane + 0.5) / LANES) * 100}%`);
    await this.credential.animate({ left }, { duration: TRAVEL_TIME, easing: "ease-in-out" }).finished;
    this.item.classList.remove(phase);
  }
}

/** The settings, the diagram and the results of one experiment. */
class Bench {
  /** @param {Experiment} experiment */
  constructor(experiment) {
    this.experiment = experiment;
    this.section = find(document, `[data-experiment="${experiment.id}"]`);
    this.form = /** @type {HTMLFormElement} */ (find(this.section, "form"));
    this.list = this.part(".exchanges");
    /** The options of the last result, from which one setting may differ. Null before the first prediction. */
    this.tried = /** @type {Option[]?} */ (null);
    /** The learner's last prediction, as the number of the failing hop. */
    this.prediction = /** @type {number?} */ (null);
    /** Counts the playbacks, so that an interrupted one notices that it is stale. */
    this.playback = 0;
    /** Ends the current animation or pause. */
    this.resume = () => {};

    this.form.addEventListener("change", () => this.onChange());
    for (const button of findAll(this.section, "[data-prediction]")) {
      button.addEventListener("click", () => this.predict(Number(button.dataset.prediction) || null));
    }
    this.part(".next").addEventListener("click", () => this.resume());
    this.part(".skip").addEventListener("click", () => this.finish());
    this.part(".replay").addEventListener("click", () => this.play());
  }

  /** @param {string} selector */
  part(selector) {
    return find(this.section, selector);
  }

  /** @param {Setting} setting */
  radios(setting) {
    return /** @type {RadioNodeList} */ (this.form.elements.namedItem(setting.id));
  }

  /** The chosen option of each setting. */
  get options() {
    return this.experiment.settings.flatMap((setting) => setting.options.filter(({ id }) => id === this.radios(setting).value));
  }

  get key() {
    return this.options.map(({ id }) => id).join(".");
  }

  get state() {
    return this.experiment.states[this.key];
  }

  get outcome() {
    return data.outcomes[this.state.outcome];
  }

  /** @param {string} key The settings from the address. Without valid ones, the defaults are used. */
  open(key) {
    const ids = Object.hasOwn(this.experiment.states, key) ? key.split(".") : [];
    this.experiment.settings.forEach((setting, at) => (this.radios(setting).value = ids[at] ?? setting.options[0].id));
    this.tried = null;
    this.ask();
  }

  onChange() {
    history.replaceState(null, "", `#${this.experiment.id}/${this.key}`);
    if (this.options.every((option, at) => option === this.tried?.[at])) this.showResult();
    else this.ask();
    this.part(".prompt").scrollIntoView({ block: "nearest" });
  }

  /**
   * @param {"predict" | "watch" | "result"} phase
   * @param {string} hint Says which settings can be changed.
   * @param {(at: number) => boolean} isOpen
   */
  enter(phase, hint, isOpen) {
    this.playback++;
    for (const part of findAll(this.section, "[data-phase]")) part.hidden = part.dataset.phase !== phase;
    this.form.querySelectorAll("fieldset").forEach((group, at) => (group.disabled = !isOpen(at)));
    this.part(".lock").textContent = hint;
    this.list.replaceChildren();
    this.drawComputers();
  }

  /** Draws one box for neighboring parties that share a computer. */
  drawComputers() {
    const { computers } = this.outcome;
    const boxes = [this.part(".controller")];
    this.experiment.parties.forEach((party, at) => {
      if (computers[at] !== computers[at - 1]) boxes.push(element("p", "computer", element("small", "", `on ${computers[at]}`)));
      const box = boxes[boxes.length - 1];
      box.append(element("b", "", party));
      box.style.setProperty("--lanes", String(box.childElementCount - 1));
    });
    this.part(".lanes").replaceChildren(...boxes);
  }

  ask() {
    const { options, tried } = this;
    const { settings } = this.experiment;
    const isNew = (/** @type {number} */ at) => options[at] !== (tried?.[at] ?? settings[at].options[0]);
    const hint = tried ? "Now predict, or put the setting back." : "Predict first. Then you can change these settings.";
    this.enter("predict", hint, (at) => tried !== null && isNew(at));
    const notes = options.flatMap(({ label, note, warning: risk }, at) => {
      if (!isNew(at)) return [];
      const line = element("p", "", element("b", "", `${settings[at].title}: ${label}. `), ...prose(note ?? ""));
      return risk ? [line, warning(risk)] : [line];
    });
    const unchanged = paragraph("Nobody has set up delegation. Anna has all the permissions that she needs.");
    this.part(".notes").replaceChildren(...(notes.length ? notes : [unchanged]));
  }

  /** @param {number?} failingHop */
  predict(failingHop) {
    this.prediction = failingHop;
    this.record();
    this.tried = this.options;
    this.play();
  }

  rows() {
    const exchanges = this.state.exchanges.map((index) => data.exchanges[index]);
    return exchanges.map((exchange, at) => new Row(exchange, exchange.hop !== exchanges[at - 1]?.hop));
  }

  async play() {
    const isStepwise = /** @type {HTMLInputElement} */ (this.part(".stepwise")).checked;
    if (reducedMotion.matches && !isStepwise) return this.finish();
    this.enter("watch", "You can change these after the result.", () => false);
    const playback = this.playback;
    this.part(".current").replaceChildren();
    this.part(".next").focus({ preventScroll: true });
    for (const row of this.rows()) {
      this.list.append(row.item);
      this.resume = () => row.hurry();
      if (!reducedMotion.matches) await row.animate();
      if (playback !== this.playback) return;
      this.part(".current").replaceChildren(...prose(row.exchange.text));
      await new Promise((resolve) => {
        this.resume = () => resolve(null);
        if (!isStepwise) setTimeout(resolve, READING_TIME);
      });
      if (playback !== this.playback) return;
    }
    this.finish();
  }

  finish() {
    this.showResult();
    this.part("table").hidden = false;
    for (const row of findAll(this.section, "tr[hidden]")) row.hidden = false;
    this.part(".summary").focus();
  }

  showResult() {
    const { causes, failing_hop, is_disputed, message, summary } = this.outcome;
    this.enter("result", "Change one thing, and predict again.", () => true);
    this.list.append(...this.rows().map((row) => row.item));
    const grade = this.prediction === failing_hop ? "Correct" : is_disputed ? "A trap" : "Not quite";
    this.part(".grade").textContent = `${grade}: ${this.describeResult()}.`;
    const kind = is_disputed ? "wrong" : failing_hop ? "no" : "yes";
    for (const mark of findAll(this.section, ".summary .mark")) mark.hidden = !mark.classList.contains(kind);
    this.part(".summary .text").textContent = summary;
    const warnings = this.options.flatMap((option) => (option.warning ? [warning(option.warning)] : []));
    this.part(".causes").replaceChildren(...causes.map(paragraph), ...warnings);
    this.part(".message").hidden = !message;
    this.part(".message blockquote").textContent = message;
    this.showFix();
    this.part(".estate pre").textContent = this.state.estate.map((line) => data.lines[line]).join("\n");
  }

  showFix() {
    const { fix } = this.outcome;
    const details = /** @type {HTMLDetailsElement} */ (this.part(".fix"));
    details.open = false;
    details.hidden = !fix;
    if (!fix) return;
    const commands = fix.powershell ? [element("pre", "", fix.powershell)] : [];
    find(details, "div").replaceChildren(paragraph(fix.change), ...commands, ...fix.cautions.map(paragraph));
  }

  /** @param {number?} failingHop */
  describe(failingHop) {
    return failingHop ? `${this.experiment.parties[failingHop]} refuses at hop ${failingHop}` : "nobody refuses";
  }

  describeResult() {
    const { failing_hop, is_disputed } = this.outcome;
    return is_disputed ? "Kerberos and Microsoft's rule disagree" : this.describe(failing_hop);
  }

  /** Adds the attempt to the table. The row stays hidden until the result is shown. */
  record() {
    const { failing_hop } = this.outcome;
    const settings = this.options.map((option, at) => {
      return this.tried && option !== this.tried[at] ? element("b", "", option.label) : option.label;
    });
    const prediction = `${this.prediction === failing_hop ? "✓" : "✕"} ${this.describe(this.prediction)}`;
    const headings = findAll(this.section, "thead th");
    const cells = [...settings, prediction, this.describeResult()].map((content, at) => {
      const cell = element("td", "", content);
      cell.dataset.column = headings[at].textContent ?? "";
      return cell;
    });
    const row = element("tr", "", ...cells);
    row.hidden = true;
    this.part("tbody").append(row);
  }
}

const benches = data.experiments.map((experiment) => new Bench(experiment));

/** Shows what the address names: `#web`, `#web/WS1.missing.none.none`, or else the start. */
function route() {
  const [id, key = ""] = location.hash.slice(1).split("/");
  const shown = benches.find((bench) => bench.experiment.id === id);
  find(document, "#start").hidden = Boolean(shown);
  for (const bench of benches) {
    bench.section.hidden = bench !== shown;
    bench.playback++;
  }
  for (const link of findAll(document, ".chains a")) {
    link.ariaCurrent = link.getAttribute("href") === (shown ? `#${id}` : "#start") ? "page" : null;
  }
  shown?.open(key);
  return shown ? shown.part('[data-phase="predict"] h2') : find(document, "#start h2");
}

route();
addEventListener("hashchange", () => {
  route().focus({ preventScroll: true });
  scrollTo(0, 0);
});
