// Draws the center of a scene: nodes, links, and messages in flight. Screen readers skip it, since
// the player and the games provide the same information as text.
//
// A node is identified here by its position in the scene's list of parties.

/** @import {Link} from '../run/cuts.js' */
/** @import {Point} from '../util/geometry.js' */
/** @import {Label} from './network_labels.js' */
/** @import {Party, Tiers} from './tiers.js' */
import { hasLink } from '../run/cuts.js';
import { classNames, element, span } from '../util/dom.js';
import { clamp, distance } from '../util/geometry.js';
import { range } from '../util/lists.js';
import { boxAround, LabelLayout } from './label_layout.js';
import { NetworkLabels } from './network_labels.js';
import { discRadius, pointBetween, pointOnLoop } from './routes.js';
import { Sprites } from './sprites.js';

/**
 * @typedef {object} Packet
 * @property {string} key identifies it from one frame to the next
 * @property {number} from
 * @property {number} to
 * @property {number} share how much of the way it has traveled, from 0 to 1
 * @property {string} text
 * @property {'' | 'lost' | 'copy'} look
 * @property {boolean} [isFocus]
 * @property {(() => unknown) | null} [onclick]
 */

/** @typedef {{node: number, text: string, isFocus?: boolean}} Note what has just happened there */

/**
 * @typedef {object} NetworkFrame
 * @property {Packet[]} packets
 * @property {Note[]} notes
 * @property {Link[]} cuts
 * @property {(number | undefined)[]} rings for each node, the share that is left of its timer
 * @property {Link[]} [links] the links to draw, by default all
 */

const maxShortTagLength = 3;
const maxHexDigits = 4;

/** The room that a disc keeps free around itself. */
const discMargin = { toLabel: 5, toCard: 8 };

/** On a short link, packets are at most this share of its length apart. */
const maxSpacingShare = 0.25;

/** The height for one, two, ... parties. */
const heights = [130, 150, 190, 200, 220, 260];

/** How far the outer discs of a row move inward, so that no link passes through a third disc. */
const rowCurvature = 44;

const minPacketSpacing = 16;

export class Network {
  /** @type {Point[]} */
  #centers = [];
  #tiers;
  #cards;
  #sprites;
  #labels;

  /**
   * @param {Party[]} parties
   * @param {Tiers} tiers
   * @param {HTMLElement[]} cards
   */
  constructor(parties, tiers, cards) {
    this.discs = parties.map(createDisc);
    this.naturalHeight = heights[Math.min(parties.length, heights.length) - 1];
    this.box = element('div', { class: 'network', 'aria-hidden': 'true' }, ...this.discs);
    this.box.style.height = `${this.naturalHeight}px`;

    this.#tiers = tiers;
    this.#cards = cards;
    this.#sprites = new Sprites(this.box);
    this.#labels = new NetworkLabels(this.#sprites);
  }

  /**
   * Draws one frame.
   * @param {NetworkFrame} frame
   * @param {{isMoving: boolean}} options
   */
  draw({ packets, notes, cuts, rings, links }, { isMoving }) {
    const room = this.box.getBoundingClientRect();
    this.#sprites.beginFrame();

    this.#placeDiscs(room);
    this.#markDiscs(notes, rings);
    const cutLines = this.#drawLinks(links, cuts);
    const packetLabels = this.#spaceOut(packets).map((packet) => this.#drawPacket(packet));

    // Avoiding moving packets would make the labels jitter.
    const layout = new LabelLayout(room, {
      discs: this.#centers.map((center) => boxAround(center, discRadius + discMargin.toLabel)),
      packets: isMoving ? [] : packetLabels.map(({ subject }) => subject),
      cuts: cutLines,
    });
    const labels = [...notes.map((note) => this.#labelOfNote(note)), ...packetLabels];
    this.#labels.draw(labels, layout, { width: room.width, isMoving });

    this.#sprites.endFrame();
  }

  /**
   * Puts each disc next to its card, and connects the two.
   * @param {DOMRect} room
   */
  #placeDiscs(room) {
    const cardBoxes = this.#cards.map((card) => card.getBoundingClientRect());

    this.#centers = cardBoxes.map(({ left, width }, node) => {
      const isUpper = this.#tiers.upper.includes(node);
      const inset = discInset(node, isUpper ? this.#tiers.upper : this.#tiers.lower);

      const center = { x: left + width / 2 - room.left, y: isUpper ? inset : room.height - inset };
      const cardEdge = { x: center.x, y: isUpper ? 0 : room.height };
      this.discs[node].style.translate = `${center.x}px ${center.y}px`;
      this.#sprites.line(`stalk ${node}`, 'stalk', center, cardEdge);
      return center;
    });
  }

  /**
   * Marks the focused node, and runs down the rings of timers.
   * @param {Note[]} notes
   * @param {NetworkFrame['rings']} rings
   */
  #markDiscs(notes, rings) {
    const focused = notes.find(({ isFocus }) => isFocus);

    for (const [node, disc] of this.discs.entries()) {
      disc.classList.toggle('focus', node === focused?.node);
      disc.classList.toggle('timed', rings[node] !== undefined);
      disc.style.setProperty('--left', String(rings[node] ?? 0));
    }
  }

  /**
   * Draws the links, and returns the ends of each line that marks a cut.
   * @param {Link[] | undefined} links
   * @param {Link[]} cuts
   */
  #drawLinks(links, cuts) {
    const cutLines = [];
    for (const one of range(this.discs.length)) {
      for (const other of range(one)) {
        const isUsed = !links || hasLink(links, one, other) || hasLink(links, other, one);
        if (isUsed) cutLines.push(...this.#drawLink(other, one, cuts));
      }
    }
    return cutLines;
  }

  /**
   * @param {number} one
   * @param {number} other
   * @param {Link[]} cuts
   * @returns {[Point, Point][]}
   */
  #drawLink(one, other, cuts) {
    const isCutForward = hasLink(cuts, one, other);
    const isCutBackward = hasLink(cuts, other, one);
    const look = isCutForward && isCutBackward ? 'cut' : '';
    this.#sprites.line(`link ${one} ${other}`, look, this.#centers[one], this.#centers[other]);

    if (!isCutForward && !isCutBackward) return [];
    if (isCutForward && isCutBackward) {
      const centered = { offset: 0 };
      const start = this.#pointOnLink(one, other, 0, centered);
      return [[start, this.#pointOnLink(one, other, 1, centered)]];
    }

    // A one-way cut leads from the sender to a bar halfway.
    const [from, to] = isCutForward ? [one, other] : [other, one];
    const start = this.#pointOnLink(from, to, 0);
    const bar = this.#pointOnLink(from, to, 0.5);
    this.#sprites.line(`cut ${from} ${to}`, 'cut one-way', start, bar);
    return [[start, bar]];
  }

  /**
   * @param {number} from
   * @param {number} to
   * @param {number} share
   * @param {{offset?: number}} [options]
   */
  #pointOnLink(from, to, share, options) {
    const start = this.#centers[from];
    if (from === to) return pointOnLoop(start, share);
    return pointBetween(start, this.#centers[to], share, options);
  }

  /**
   * Holds back the packets that are too close behind another, so that a reader can count them.
   * @param {Packet[]} packets
   */
  #spaceOut(packets) {
    /** @type {Map<string, number>} how far the next packet on each link may be */
    const limits = new Map();
    const leadersFirst = packets.toSorted((one, other) => other.share - one.share);

    return leadersFirst.map((packet) => {
      const { from, to, look } = packet;
      const link = `${from} ${to}`;
      const share = look === 'lost' ? packet.share : clamp(packet.share, 0, limits.get(link) ?? 1);

      const length = distance(this.#pointOnLink(from, to, 0), this.#pointOnLink(from, to, 1));
      limits.set(link, share - Math.min(maxSpacingShare, minPacketSpacing / length));
      return { ...packet, share };
    });
  }

  /**
   * Draws a packet with its trail, and returns its label.
   * @param {Packet} packet
   * @returns {Label}
   */
  #drawPacket({ key, from, to, share, text, look, isFocus = false, onclick = null }) {
    const at = this.#pointOnLink(from, to, share);
    if (from !== to) {
      this.#sprites.line(`trail ${key}`, `trail ${look}`, this.#pointOnLink(from, to, 0), at);
    }

    const dart = this.#sprites.use(`dart ${key}`, classNames('dart', look, onclick && 'clickable'));
    dart.title = text;
    dart.onclick = onclick;
    dart.style.translate = `${at.x}px ${at.y}px`;
    dart.style.rotate = look === 'lost' ? '0rad' : `${at.angle}rad`;

    // All copies of a broadcast have the same speaker, so only one of them gets a label.
    return { key, speaker: `sender ${from}`, subject: at, text, look, isFocus, onclick };
  }

  /**
   * @param {Note} note
   * @returns {Label}
   */
  #labelOfNote({ node, text, isFocus = false }) {
    const key = `note ${node}`;
    const subject = this.#centers[node];
    return { key, speaker: key, subject, text, look: 'note', isFocus, onclick: null };
  }
}

/**
 * Returns the distance from a card to the center of its disc. Three or more discs form a parabola.
 * @param {number} node
 * @param {number[]} tier
 */
function discInset(node, tier) {
  const minInset = discRadius + discMargin.toCard;
  if (tier.length <= 2) return minInset;

  const middle = (tier.length - 1) / 2;
  const fromMiddle = (tier.indexOf(node) - middle) / middle;
  return minInset + rowCurvature * fromMiddle ** 2;
}

/** @param {Party} party */
function createDisc({ tag, isClient }) {
  const text = tag.startsWith('0x') ? tag.slice('0x'.length).slice(0, maxHexDigits) : tag;
  const isLong = text.length > maxShortTagLength;
  return span(classNames('disc', isClient && 'client', isLong && 'long'), text);
}
