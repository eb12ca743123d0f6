// The page of one recorded run, or of two side by side. It keeps the diagram, the side panel and
// the animation at the same event.

/** @import {Display} from '../display.js' */
/** @import {RunEvent} from '../run/events.js' */
/** @import {Run} from '../run/run.js' */
import { Filter } from '../diagram/filter.js';
import { Pane } from '../diagram/pane.js';
import { showPanel } from '../diagram/panel.js';
import { eventLine } from '../diagram/tooltip.js';
import { Player } from '../player/player.js';
import { isAboutDisks } from '../player/stops.js';
import { stepOf } from '../run/events.js';
import { announce, byId, element, setChildren } from '../util/dom.js';
import { button } from '../util/widgets.js';
import { Bookmark } from './bookmark.js';
import { Comparison } from './comparison.js';
import { listenToKeys } from './diagram_keys.js';
import { Explanation } from './explanation.js';
import { exportMenu } from './export_menu.js';
import { showHeader } from './header.js';
import { isShowingScene, onNewColorScheme, setShowingScene } from './mode.js';
import { Search } from './search.js';

const maxNodesInScene = 24;

/** With more nodes, the scene has to scroll, so a run that has passed opens with the diagram. */
const maxNodesToOpenWithScene = 12;

export class RunPage {
  /** @type {Player | null} */
  player = null;
  /** @type {Explanation | null} */
  #explanation = null;
  #toggle = element('button', { id: 'toggle', onclick: () => this.#toggleScene() });

  /** @param {{runs: Run[], display: Display, simplifications: string[]}} loaded */
  constructor({ runs, display, simplifications }) {
    const [run] = runs;
    this.filter = new Filter(() => this.#rearrange());
    if (run.isTour) this.filter.simplify({ keepsWrites: isAboutDisks(run) });

    this.panes = runs.map((each) => this.#createPane(each, display));
    this.activePane = this.panes[0];
    this.comparison = runs.length > 1 ? new Comparison(this.panes[0], this.panes[1]) : null;
    this.search = new Search(this);
    this.bookmark = new Bookmark(run);

    showHeader(this.panes, simplifications, (pane, event) => this.follow(event, pane));
    if (run.findings.length > 0 && !this.comparison) {
      this.#explanation = new Explanation(run, (event) => this.#showFinding(event));
    }
    this.#showTools(runs, display);
    this.choose(this.activePane, null);
    this.#scrollToOpening();

    const linked = this.bookmark.eventInAddress;
    const nodeCount = run.head.nodes.length;
    const fitsScene = nodeCount > 0 && nodeCount <= maxNodesInScene && run.events.length > 0;
    if (fitsScene && !this.comparison) this.#addPlayer(run, display);

    // Without a scene, it is up to the panel to say what has happened at the failure.
    const isTooLargeForScene = nodeCount > maxNodesInScene;
    if (isTooLargeForScene && run.head.violation && !this.comparison) this.goTo(run.failure);

    if (!this.player) this.goTo(linked);
    addEventListener('popstate', () => this.#returnToAddress());

    onNewColorScheme(() => {
      for (const pane of this.panes) pane.requestPaint();
      this.#updatePanel();
    });
  }

  /**
   * Selects an event everywhere on the page.
   * @param {Pane} pane
   * @param {RunEvent | null} event
   */
  choose(pane, event) {
    this.#activate(pane);
    const twin = this.comparison?.twinOf(event) ?? null;
    for (const each of this.panes) each.choose(each === pane ? event : twin);
    this.#updatePanel();

    if (!event) return;
    if (!this.comparison) this.bookmark.moveTo(event);
    if (this.player) {
      this.player.jumpTo(event);
    } else {
      announce(eventLine(pane.run, event, pane.display.names));
    }
  }

  /**
   * Selects an event and scrolls to it.
   * @param {RunEvent | undefined} event
   * @param {Pane} pane
   */
  goTo(event, pane = this.activePane) {
    if (!event) return;

    this.choose(pane, event);
    pane.reveal(event);
  }

  /**
   * Like goTo(), for a link, from which the browser's Back button returns.
   * @param {RunEvent | undefined} event
   * @param {Pane} pane
   */
  follow(event, pane = this.activePane) {
    if (event && !this.comparison) this.bookmark.jumpTo(event);
    this.goTo(event, pane);
  }

  goToFailure() {
    this.follow(this.activePane.run.failure);
  }

  /** Makes the other one of two compared runs the active one. */
  swap() {
    this.#activate(this.panes.find((pane) => pane !== this.activePane) ?? this.activePane);
  }

  /**
   * Stretches time in the diagram.
   * @param {number} factor
   */
  zoomBy(factor) {
    this.filter.zoom *= factor;
    this.#rearrange();
  }

  /**
   * @param {Run} run
   * @param {Display} display
   */
  #createPane(run, display) {
    /** @type {Pane} */
    const pane = new Pane(run, display, this.filter, (event) => this.choose(pane, event));
    return pane;
  }

  /**
   * @param {Run[]} runs
   * @param {Display} display
   */
  #showTools(runs, display) {
    const hasFailure = runs.some(({ head }) => head.violation !== '');
    setChildren(
      byId('tools'),
      ...this.filter.controls(runs, display.names),
      this.search.field,
      this.search.matchCount,
      exportMenu(() => this.activePane.run),
      hasFailure && button('go to the failure', () => this.goToFailure()),
      listenToKeys(this).helpButton(),
      this.comparison && element('output', {}, this.comparison.summary),
    );
  }

  /** Scrolls to the first difference between two runs, or else to the failure, if there is one. */
  #scrollToOpening() {
    for (const pane of this.panes) {
      const { run, divergence } = pane;
      pane.resize();

      if (divergence !== null) {
        pane.center(run.events[divergence]);
      } else if (!this.comparison && run.head.violation) {
        pane.center(run.failure);
      }
    }
  }

  /**
   * @param {Run} run
   * @param {Display} display
   */
  #addPlayer(run, display) {
    this.player = new Player(run, display, () => this.#followPlayer());
    this.player.scene.box.addEventListener('click', ({ target }) => this.#followCard(target));
    byId('head').prepend(this.#toggle);
    document.body.classList.toggle('failed', run.head.violation !== '');
    document.body.classList.toggle('traced', !run.isTour);
    if (!run.isTour) this.player.onRest = () => this.#describePlayerEvent();

    // The linearizability checker's marks appear only in the diagram.
    const linked = this.bookmark.eventInAddress;
    const hasCheckerMarks = run.operations.some(({ whyUnexplained }) => whyUnexplained);
    const isSmall = run.head.nodes.length <= maxNodesToOpenWithScene;
    const prefersScene = isSmall || this.#explanation !== null;
    this.#showScene(linked ? this.bookmark.wasInScene : prefersScene && !hasCheckerMarks);

    if (linked) {
      this.player.jumpTo(linked);
      this.#followPlayer();
    } else if (run.head.violation && run.failure) {
      this.player.jumpTo(run.failure);
    }
  }

  #returnToAddress() {
    const event = this.bookmark.eventInAddress;
    if (!event) return;

    if (this.player) this.#showScene(this.bookmark.wasInScene);
    this.goTo(event);
  }

  /**
   * On a narrow screen, the player is far below the explanation.
   * @param {RunEvent} event
   */
  #showFinding(event) {
    this.follow(event);
    this.player?.caption.scrollIntoView({ block: 'nearest' });
  }

  /**
   * Goes to the step behind whatever the reader has clicked in a card, if there is one.
   * @param {EventTarget | null} target
   */
  #followCard(target) {
    if (!this.player || !(target instanceof Element)) return;

    const index = target.closest('[data-event]')?.getAttribute('data-event');
    if (index) {
      this.follow(stepOf(this.player.run.events[Number(index)]));
      return;
    }

    const name = target.closest('[data-field]')?.getAttribute('data-field');
    const subscript = target.closest('[data-subscript]')?.getAttribute('data-subscript') ?? '';
    const { scene, run, shownIndex } = this.player;
    const position = scene.cards.findIndex(({ box }) => box.contains(target));
    if (!name || position < 0) return;

    const field = { node: Number(scene.parties[position].id), name, subscript };
    const event = run.events[run.endOfStep(shownIndex ?? 0)];
    this.activePane.inspector.followField(field, event, (setter) => this.follow(setter));
  }

  /** Keeps the panel beside the scene at the player's event. */
  #describePlayerEvent() {
    const event = this.player?.event;
    if (!event || !isShowingScene() || event === this.activePane.chosen) return;

    this.bookmark.moveTo(event);
    this.activePane.choose(event, { fadesUnrelated: false });
    this.#updatePanel();
  }

  #toggleScene() {
    this.#showScene(!isShowingScene());
    this.#followPlayer();
  }

  /** @param {boolean} isShown */
  #showScene(isShown) {
    setShowingScene(isShown);
    this.#toggle.textContent = isShown ? 'Space-time diagram' : 'Animation';
    this.player?.setSceneVisible(isShown);
    this.activePane.resize();
  }

  /** Takes the diagram to the player's event, without fading anything yet. */
  #followPlayer() {
    if (!this.player) return;

    const { event } = this.player;
    this.bookmark.moveTo(event);
    if (isShowingScene()) return;

    this.activePane.choose(event, { fadesUnrelated: false });
    this.activePane.center(event);
    this.#updatePanel();
  }

  /** @param {Pane} pane */
  #activate(pane) {
    this.activePane = pane;
    for (const each of this.panes) {
      each.box.classList.toggle('active', this.comparison !== null && each === pane);
    }
  }

  #updatePanel() {
    const pane = this.activePane;
    showPanel(pane, (event) => this.follow(event, pane));
    this.#explanation?.follow(pane.chosen);

    // Two runs need the room more than an unused panel does.
    const panel = byId('panel');
    const isHidden = this.comparison !== null && pane.chosen === null;
    if (panel.hidden === isHidden) return;

    panel.hidden = isHidden;
    for (const each of this.panes) each.resize();
    if (pane.chosen) pane.reveal(pane.chosen);
  }

  #rearrange() {
    for (const pane of this.panes) pane.rearrange();
    this.search.update();
  }
}
