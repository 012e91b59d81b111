// Opens the replays of report.html below their rows, and shows one estate at a time.
import { Player, all, create, createButton, one } from "./replay.js";

/** In a drawing of more nodes, a replay shows only those that have a lane. */
const MAX_NODES_DRAWN = 8;

/** @param {HTMLElement} link The link of a row. */
function replaysOf(link) {
  return (link.dataset.replays ?? "").trim().split(" ");
}

/** @param {HTMLElement} element */
function copyOf(element) {
  const copy = /** @type {HTMLElement} */ (element.cloneNode(true));
  copy.removeAttribute("id");
  return copy;
}

/**
 * @param {HTMLElement} original The drawing at the top of the report.
 * @param {HTMLElement} replay
 */
function drawingFor(original, replay) {
  const drawing = copyOf(original);
  const nodes = all(drawing, ".node");
  if (nodes.length > MAX_NODES_DRAWN) {
    const involved = all(replay, '.lane[data-kind="node"]').map((lane) => lane.dataset.name);
    for (const node of nodes) if (!involved.includes(node.dataset.node)) node.remove();
    for (const site of all(drawing, ".site")) if (!site.querySelector(".node")) site.remove();
  }
  return drawing;
}

/** A row that is open, with one of its replays below it. */
class Panel {
  /**
   * @param {HTMLElement} link The link of the row.
   * @param {string} id The id of the replay.
   */
  constructor(link, id) {
    const row = /** @type {HTMLTableRowElement} */ (link.closest("tr"));
    const replay = copyOf(one(document, `#${id}`));
    const drawing = drawingFor(one(/** @type {HTMLElement} */ (link.closest("article")), ".today .cluster"), replay);
    one(replay, ".timeline").before(drawing);

    const choices = replaysOf(link).map((other) =>
      createButton(one(document, `#${other}`).dataset.title ?? "", () => open(link, other).focus(), {
        "aria-pressed": String(other === id),
      }),
    );
    const closeButton = createButton("Close", dismiss, { class: "close" });
    const buttons = create("div", { class: "choices" }, ...(choices.length > 1 ? choices : []), closeButton);
    const content = create("div", { class: "panel" }, buttons, replay);
    const columns = [...row.cells].reduce((sum, cell) => sum + cell.colSpan, 0);
    this.element = create("tr", {}, create("td", { colspan: String(columns) }, content));
    (row.nextElementSibling?.matches(".advice") ? row.nextElementSibling : row).after(this.element);

    this.link = link;
    this.link.ariaExpanded = "true";
    this.player = new Player(one(replay, ".timeline"), drawing);
  }

  focus() {
    (one(this.element, '[aria-pressed="true"]') ?? this.player.playButton).focus({ preventScroll: true });
  }

  remove() {
    this.player.pause();
    this.element.remove();
    this.link.ariaExpanded = "false";
  }
}

/** @type {Panel | null} */
let panel = null;

/**
 * @param {HTMLElement} link
 * @param {string} id
 */
function open(link, id) {
  // The first replay gets an entry in the history, so that Back closes it.
  if (location.hash !== `#${id}`) history[panel ? "replaceState" : "pushState"](null, "", `#${id}`);
  panel?.remove();
  link.closest("details")?.setAttribute("open", "");
  panel = new Panel(link, id);
  link.closest("tr")?.scrollIntoView();
  panel.player.play();
  return panel;
}

function close() {
  panel?.link.focus();
  panel?.remove();
  panel = null;
}

/** Closes the open replay, and puts its estate into the address. */
function dismiss() {
  if (!panel) return;
  history.replaceState(null, "", `#${panel.link.closest("article")?.id}`);
  close();
}

/** Shows the estate, and opens the replay, that the address names. */
function followAddress() {
  const id = location.hash.slice(1);
  const articles = all(document, "article");
  const shown = document.getElementById(id)?.closest("article") ?? articles[0];
  for (const article of articles) article.hidden = article !== shown;
  for (const tab of all(document, ".tabs a")) tab.ariaCurrent = tab.getAttribute("href") === `#${shown.id}` ? "true" : null;
  const link = all(document, "[data-replays]").find((candidate) => replaysOf(candidate).includes(id));
  if (link) open(link, id).focus();
  else close();
  // The browser could not scroll to an estate that was hidden.
  if (id === shown?.id) scrollTo(0, 0);
}

for (const link of all(document, "[data-replays]")) {
  const toggle = () => (panel?.link === link ? dismiss() : open(link, replaysOf(link)[0]));
  link.role = "button";
  link.ariaExpanded = "false";
  link.addEventListener("click", (event) => {
    event.preventDefault();
    toggle();
  });
  link.addEventListener("keydown", (event) => {
    if (event.key !== " ") return;
    event.preventDefault();
    toggle();
  });
}
for (const link of all(document, ".to-replay")) {
  // A link to the current address causes no `hashchange`.
  link.addEventListener("click", () => link.getAttribute("href") === location.hash && followAddress());
}
addEventListener("keydown", (event) => event.key === "Escape" && dismiss());
addEventListener("hashchange", followAddress);
addEventListener("beforeprint", () => panel?.player.jump(panel.player.end));
document.documentElement.classList.add("scripted");
followAddress();
