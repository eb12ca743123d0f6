// Checks every caption of every tour, at the widths of a phone and a laptop.

/** @import {Player} from '../page/player/player.js' */
/** @import {Point} from '../page/util/geometry.js' */
import { withTags } from '../page/text/prose.js';
import { findAll } from '../page/util/dom.js';
import { range } from '../page/util/lists.js';
import { assert, assertEqual, check, finishReport, started } from './support/report.js';
import {
  assertNothingHidden,
  assertWellFormed,
  laptop,
  openTour,
  textsOf,
} from './support/user.js';

const phone = { width: 390, height: 700 };

/** The player's button may move by this much between two captions, due to rounding. */
const maxButtonShift = 2;

/** @type {string[]} */
const parts = await started();

for (const part of parts) {
  const { frame, inner, player } = await openTour(part);
  /** @param {number} width */
  const resize = (width) => {
    frame.width = String(width);
    player.fit();
  };

  for (const width of [phone.width, laptop.width]) {
    check(`${part} is legible at ${width} pixels`, () => {
      resize(width);
      for (const number of range(player.run.captions.length)) assertLegible(player, number + 1);
    });
  }

  if (player.timeline.cardWriter.isIllustratedTour) {
    check(`${part} fits on a phone, and has words and cards for every event`, () => {
      resize(phone.width);
      assertIllustrated(player);

      const height = inner.document.body.offsetHeight;
      assert(height <= phone.height, `it is ${height} pixels tall`);
    });
  }

  frame.remove();
}
finishReport();

/**
 * Goes to a caption, and checks that its text, its event and the whole scene can be seen.
 * @param {Player} player
 * @param {number} number the caption's, from 1
 */
function assertLegible(player, number) {
  const { run, scene, caption, button, timeline } = player;
  const oldTop = button.getBoundingClientRect().top;
  player.goTo(player.stops[number]);

  const text = withTags(run.captions[number - 1], player.display.names);
  assertEqual(caption.textContent, `${number} of ${run.captions.length} ${text}`);

  const event = run.witnesses[number - 1];
  const labeled = run.messageOf.get(event)?.send ?? event;
  const words = timeline.narrator.plainWords(labeled, { isFocus: true }) ?? event.name;
  const isLabeled = textsOf('.label.focus', scene.box).some((label) => label.includes(words));
  assert(isLabeled, `no label shows "${words}" at caption ${number}`);

  const shift = Math.abs(button.getBoundingClientRect().top - oldTop);
  assert(shift <= maxButtonShift, `the button has moved at caption ${number}`);

  assertNothingHidden(scene);
  assertCutsVisible(scene.network.box);
}

/**
 * Checks that the topic has cards and words for everything that the tour shows.
 * @param {Player} player
 */
function assertIllustrated(player) {
  const { run, scene, timeline, stops } = player;

  for (const event of run.events.slice(0, stops[stops.length - 1].last + 1)) {
    player.showCards(event.index);
    assertWellFormed(scene.box.textContent);
    if (event.kind !== 'send') continue;

    const words = timeline.narrator.plainWords(event, { isFocus: true });
    assert(words !== undefined, `the topic has no words for ${event.name}`);
    assertWellFormed(words);
  }

  // A topic that stumbles over a missing field leaves its cards empty.
  assert(scene.box.querySelector('.chip'), 'the last cards have no chips');
}

/**
 * Checks that labels hide at most half of each cut link.
 * @param {HTMLElement} network
 */
function assertCutsVisible(network) {
  const origin = network.getBoundingClientRect();
  /** @param {string} selector */
  const coveredBy = (selector) => {
    const boxes = findAll(network, selector).map((shape) => shape.getBoundingClientRect());
    return (/** @type {Point} */ { x, y }) =>
      boxes.some(({ left, right, top, bottom }) => left < x && x < right && top < y && y < bottom);
  };
  const isUnderDisc = coveredBy('.disc');

  for (const { style } of findAll(network, '.cut')) {
    const [x, y] = style.translate.split(' ').map(Number.parseFloat);
    const angle = Number.parseFloat(style.rotate);
    const pixels = range(Number.parseInt(style.width, 10)).map((distance) => ({
      x: origin.x + x + distance * Math.cos(angle),
      y: origin.y + y + distance * Math.sin(angle),
    }));

    const exposed = pixels.filter((pixel) => !isUnderDisc(pixel));
    const hidden = exposed.filter(coveredBy('.label'));
    assert(
      hidden.length <= exposed.length / 2,
      `labels hide ${hidden.length} of ${exposed.length} pixels of a cut`,
    );
  }
}
