// Runs the double-hop lab. It decides nothing: every result is looked up in the data of the page.

/**
 * @typedef {{ id: string, label: string, note: string?, warning: string? }} Option
 * @typedef {{ id: string, title: string, options: Option[] }} Setting
 * @typedef {{ outcome: number, exchanges: number[], estate: number[] }} State
 * @typedef {{ question: string, key: string, answer: string }} Task
 * @typedef {{ id: string, title: string, parties: string[], settings: Setting[], tasks: Task[],
 *   states: Record<string, State> }} Experiment
 * @typedef {{ hop: number, to: number, credential: string, label: string, is_refused: boolean, text: string }} Exchange
 * @typedef {{ change: string, powershell: string?, afterwards: string?, cautions: string[] }} Fix
 * @typedef {{ failing_hop: number?, is_disputed: boolean, summary: string, causes: string[], message: string?,
 *   checks: string[], assumed: string[], caveat: string?, computers: string[], fix: Fix? }} Outcome
 */

const DOMAIN_CONTROLLER = 0;
const LANES = 4;
/** Milliseconds in which a credential travels from one party to another. */
const TRAVEL_TIME = 750;
/** Milliseconds to read an exchange before the next one starts. */
const READING_TIME = 1300;
const SESSION_IDS = "In `klist purge`, `-li` chooses whose old tickets are deleted: `0x3e7` is the computer's own session, and `0x3e4` that of Network Service.";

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

/** The entries under Terms, by their names in lower case. */
const terms = new Map(findAll(document, ".terms div").map((entry) => [(find(entry, "dt").textContent ?? "").toLowerCase(), entry]));
const termPattern = new RegExp(`\\b((?:${[...terms.keys()].sort((a, b) => b.length - a.length).join("|")})s?)\\b`, "i");
/** The terms that are marked in what is shown now. Each is marked once, and the plainest ones never. */
const markedTerms = new Set();
const PLAIN_TERMS = ["hop", "ticket"];

/**
 * Makes a term show its definition. The keyboard skips it, and finds the same text under Terms.
 * @param {string} word
 */
function markTerm(word) {
  const name = word.toLowerCase().replace(/s$/, "");
  const entry = terms.get(name);
  if (!entry || markedTerms.has(name) || PLAIN_TERMS.includes(name)) return word;
  markedTerms.add(name);
  const term = element("span", "term", word);
  term.title = find(entry, "dd").textContent ?? "";
  term.addEventListener("click", () => {
    const definition = find(document, "#definition");
    definition.replaceChildren(element("b", "", `${find(entry, "dt").textContent}. `), term.title);
    definition.showPopover();
  });
  return term;
}

/** @param {string} text Text in which backticks enclose names. */
function prose(text) {
  return text.split("`").flatMap((part, index) => (index % 2 ? [element("code", "", part)] : part.split(termPattern).map(markTerm)));
}

/** @param {string} text */
function paragraph(text) {
  return element("p", "", ...prose(text));
}

/** @param {string} text */
function warning(text, title = "Weakens security.") {
  const flag = element("p", "flag", element("b", "", `${title} `), ...prose(text));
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
    this.isWithheld = exchange.to === exchange.hop;
    const [start, end] = this.isIssued ? [exchange.to, exchange.hop] : [exchange.hop, exchange.to];
    this.title = element("b", "");
    this.credential = element("span", "credential", this.title, exchange.label);
    this.credential.dataset.kind = exchange.credential;
    const track = element("div", "track", element("span", this.isWithheld ? "barrier" : end < start ? "line leftward" : "line"), this.credential);
    track.style.setProperty("--start", String(start));
    track.style.setProperty("--end", String(end));
    track.ariaHidden = "true";
    const hop = startsHop ? [element("b", "", `Hop ${exchange.hop}. `)] : [];
    this.item = element("li", startsHop ? "first-of-hop" : "", track, element("p", "", ...hop, ...prose(exchange.text)));
    this.item.classList.toggle("withheld", this.isWithheld);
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
    if (this.isWithheld) return this.travel(hop + 0.3, hop, "traveling", credential);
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
    /** The keys of the settings whose result the learner has seen. */
    this.seen = new Set();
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
    this.part(".to-settings").addEventListener("click", () => this.form.scrollIntoView());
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

  /** Whether the diagram ends with a successful logon, and only Microsoft's rule speaks against it. */
  get isOnlyUnsupported() {
    return this.outcome.is_disputed && !data.exchanges[this.state.exchanges[this.state.exchanges.length - 1]].is_refused;
  }

  /** Then the diagram backs one prediction, and the rule another. */
  get isHalfRight() {
    return this.isOnlyUnsupported && (this.prediction === null || this.prediction === this.outcome.failing_hop);
  }

  /** The task that the chosen settings answer, if any. */
  get task() {
    return this.experiment.tasks.find((task) => task.key === this.key);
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
    markedTerms.clear();
    this.section.dataset.shows = phase;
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
    this.part(".goal").hidden = !this.task;
    this.part(".question").replaceChildren(...prose(this.task?.question ?? ""));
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
      row.item.scrollIntoView({ block: "nearest" });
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
    this.part(".summary").focus({ preventScroll: true });
    this.part(".prompt").scrollIntoView({ block: "nearest" });
  }

  showResult() {
    const { assumed, failing_hop, is_disputed, message, summary } = this.outcome;
    this.enter("result", "Change one thing, and predict again.", () => true);
    const { isHalfRight } = this;
    const isRight = this.prediction === failing_hop && !isHalfRight;
    const grade = isHalfRight ? "Half right" : isRight ? "Correct" : is_disputed ? "A trap" : "Not quite";
    this.part(".grade").replaceChildren(element("b", isRight ? "right" : "", `${grade}:`), ` ${this.describeResult()}.`);
    const kind = is_disputed ? "wrong" : failing_hop ? "no" : "yes";
    for (const mark of findAll(this.section, ".summary .mark")) mark.hidden = !mark.classList.contains(kind);
    this.part(".summary .text").textContent = summary;
    this.showCauses();
    this.list.append(...this.rows().map((row) => row.item));
    this.part(".assumed").replaceChildren(...(assumed.length ? prose(`Assumed: ${assumed.join("; ")}.`) : []));
    this.suggestNext();
    this.part(".message").hidden = !message;
    this.part(".message blockquote").textContent = message;
    this.showFix();
    this.part(".estate pre").textContent = this.state.estate.map((line) => data.lines[line]).join("\n");
  }

  /** Explains the result: with the answer if it is that of a task, and always with the simulation's causes. */
  showCauses() {
    const { causes, caveat, checks } = this.outcome;
    const answer = this.task ? [element("p", "answer", element("b", "", ...prose(this.task.question)), " ", ...prose(this.task.answer))] : [];
    const questions = checks.map((id) => find(document, `[data-check="${id}"] span`).textContent).join(" ");
    this.part(".causes").replaceChildren(
      ...(causes.length ? [paragraph(causes.join(" "))] : []),
      ...answer,
      ...(caveat ? [warning(caveat, "Assumed.")] : []),
      ...this.options.flatMap((option) => (option.warning ? [warning(option.warning)] : [])),
      ...(questions ? [element("p", "hint", `To find such a cause yourself, ask: ${questions}`)] : []),
    );
  }

  /** Links to the next task that the learner has not tried, or else to the next chain. */
  suggestNext() {
    const { id, tasks } = this.experiment;
    this.seen.add(this.key);
    findAll(this.section, ".done").forEach((mark, at) => (mark.hidden = !this.seen.has(tasks[at].key)));
    const start = tasks.findIndex((task) => task === this.task) + 1;
    const task = [...tasks.slice(start), ...tasks].find(({ key }) => !this.seen.has(key));
    const chain = data.experiments[data.experiments.indexOf(this.experiment) + 1];
    const [address, text] = task
      ? [`${id}/${task.key}`, task.question.replaceAll("`", "")]
      : chain
        ? [chain.id, `the next chain, ${chain.title}`]
        : ["method", "five questions that find the cause"];
    this.part(".suggestion").setAttribute("href", `#${address}`);
    this.part(".suggestion").replaceChildren(element("b", "", "Try next: "), text);
  }

  showFix() {
    const { fix } = this.outcome;
    const details = /** @type {HTMLDetailsElement} */ (this.part(".fix"));
    details.open = false;
    details.hidden = !fix;
    if (!fix) return;
    const commands = fix.powershell ? [element("pre", "", fix.powershell)] : [];
    const cautions = fix.cautions.map((caution) => warning(caution, "Side effect:"));
    const afterwards = fix.afterwards ? [fix.afterwards, SESSION_IDS] : [];
    find(details, "div").replaceChildren(paragraph(fix.change), ...cautions, ...commands, ...afterwards.map(paragraph));
  }

  /** @param {number?} failingHop */
  describe(failingHop) {
    return failingHop ? `${this.experiment.parties[failingHop]} refuses at hop ${failingHop}` : "nobody refuses";
  }

  describeResult() {
    const { failing_hop, is_disputed } = this.outcome;
    if (this.isOnlyUnsupported) return "Windows accepts the logon, and Microsoft's rule predicts a refusal";
    return is_disputed ? "Kerberos and Microsoft's rule disagree" : this.describe(failing_hop);
  }

  /** Adds the attempt to the table. The row stays hidden until the result is shown. */
  record() {
    const { failing_hop } = this.outcome;
    const settings = this.options.map((option, at) => {
      return this.tried && option !== this.tried[at] ? element("b", "", option.label) : option.label;
    });
    const prediction = `${this.isHalfRight ? "½" : this.prediction === failing_hop ? "✓" : "✕"} ${this.describe(this.prediction)}`;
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

// "Step by step" is one choice for all chains.
const stepwiseBoxes = /** @type {HTMLInputElement[]} */ (findAll(document, ".stepwise"));
for (const box of stepwiseBoxes) {
  box.addEventListener("change", () => stepwiseBoxes.forEach((other) => (other.checked = box.checked)));
}

/** Shows what the address names: `#web`, `#web/WS1.missing.none.none`, `#method`, or else the start. */
function route() {
  const [id, key = ""] = location.hash.slice(1).split("/");
  const shown = benches.find((bench) => bench.experiment.id === id);
  const page = shown || id === "method" ? `#${id}` : "#start";
  const isKnown = shown ? !key || Object.hasOwn(shown.experiment.states, key) : ["", "start", "method"].includes(id);
  find(document, "#mistyped").hidden = isKnown;
  find(document, "#mistyped span").textContent = shown ? "this chain with its default settings" : "the start page";
  for (const other of ["#start", "#method"]) find(document, other).hidden = other !== page;
  for (const bench of benches) {
    bench.section.hidden = bench !== shown;
    bench.playback++;
  }
  for (const link of findAll(document, ".chains a")) {
    link.ariaCurrent = link.getAttribute("href") === page ? "page" : null;
  }
  shown?.open(key);
  return shown ? shown.part('[data-phase="predict"] h2') : find(document, `${page} h2`);
}

route();
addEventListener("hashchange", () => {
  route().focus({ preventScroll: true });
  scrollTo(0, 0);
});
