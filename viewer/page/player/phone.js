// Makes a tour that is embedded in the book fit on the screen of a phone.

/** @import {Network} from '../scene/network.js' */
import { clamp } from '../util/geometry.js';

/** The pixels between the book's header and the bottom of a phone. */
const phoneHeight = 700;

/** How far the network may deviate from its natural height, and the least that it can shrink to. */
const networkHeight = { maxShrink: 60, maxGrowth: 20, min: 190 };

/**
 * Gives the network the height that the rest of the page leaves, within its limits.
 * @param {Network} network
 */
export function fitOnPhone({ box, naturalHeight }) {
  const heightOfRest = document.body.offsetHeight - box.offsetHeight;

  const fullyShrunk = Math.max(networkHeight.min, naturalHeight - networkHeight.maxShrink);
  const minHeight = Math.min(naturalHeight, fullyShrunk);
  const maxHeight = naturalHeight + networkHeight.maxGrowth;

  box.style.height = `${clamp(phoneHeight - heightOfRest, minHeight, maxHeight)}px`;
}
