// A drawing context that knows the page's colors, with the few operations that the diagram needs.

/** @import {Point} from '../../util/geometry.js' */
import { direction } from '../../util/geometry.js';

export const fonts = {
  normal: '11.5px system-ui, sans-serif',
  small: '11px system-ui, sans-serif',
  bold: 'bold 12px system-ui, sans-serif',
};

/** Text looks centered in a box if it is this much below the middle. */
export const textDrop = 0.5;

/** No character is narrower on average, which bounds how many of them can fit into some room. */
const minCharacterWidth = 4;

/** The angle between an arrow and either side of its head, in radians. */
const arrowheadAngle = 0.4;

const haloWidth = 4;

/**
 * @typedef {object} TextStyle
 * @property {string} color
 * @property {CanvasTextAlign} [align]
 * @property {string} [font]
 * @property {number} [maxWidth] longer text is squeezed
 */

export class Pen {
  #style = getComputedStyle(document.documentElement);
  /** @type {Map<string, string>} */
  #colors = new Map();

  /**
   * Gives the canvas as many pixels as the screen has for it.
   * @param {HTMLCanvasElement} canvas
   * @param {number} width in CSS pixels
   * @param {number} height
   */
  constructor(canvas, width, height) {
    const ratio = devicePixelRatio;
    const pixelWidth = Math.round(width * ratio);
    const pixelHeight = Math.round(height * ratio);

    // Assigning a size is slow even if it doesn't change.
    if (canvas.width !== pixelWidth) canvas.width = pixelWidth;
    if (canvas.height !== pixelHeight) canvas.height = pixelHeight;

    this.context = contextOf(canvas);
    this.context.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.context.font = fonts.normal;
    this.context.textBaseline = 'middle';
  }

  /**
   * Returns the value of a color in the current color scheme.
   * @param {string} name one of the colors in styles/theme.css
   */
  color(name) {
    const color = this.#colors.get(name) ?? this.#style.getPropertyValue(`--${name}`).trim();
    this.#colors.set(name, color);
    return color;
  }

  /**
   * Calls `draw`, and then undoes its changes to the context, such as translations.
   * @param {() => void} draw
   */
  temporarily(draw) {
    this.context.save();
    draw();
    this.context.restore();
  }

  /**
   * Calls `draw` with this opacity in place of the current one.
   * @param {number} opacity
   * @param {() => void} draw
   */
  withOpacity(opacity, draw) {
    this.temporarily(() => {
      this.context.globalAlpha = opacity;
      draw();
    });
  }

  /**
   * @param {string} color
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {number} height
   */
  fillRect(color, x, y, width, height) {
    this.context.fillStyle = this.color(color);
    this.context.fillRect(x, y, width, height);
  }

  /**
   * @param {Path2D} path
   * @param {string} color
   */
  fill(path, color) {
    this.context.fillStyle = this.color(color);
    this.context.fill(path);
  }

  /**
   * @param {Path2D} path
   * @param {{color: string, width: number, dash?: number[]}} style
   */
  stroke(path, { color, width, dash = [] }) {
    this.context.strokeStyle = this.color(color);
    this.context.lineWidth = width;
    this.context.setLineDash(dash);
    this.context.stroke(path);
    this.context.setLineDash([]);
  }

  /**
   * Paints the head of an arrow that comes from the given point.
   * @param {Point} from
   * @param {Point} tip
   * @param {{color: string, size: number}} style
   */
  arrowhead(from, tip, { color, size }) {
    const path = new Path2D();
    path.moveTo(tip.x, tip.y);
    for (const turn of [arrowheadAngle, -arrowheadAngle]) {
      const angle = direction(from, tip) + turn;
      path.lineTo(tip.x - size * Math.cos(angle), tip.y - size * Math.sin(angle));
    }
    this.fill(path, color);
  }

  /**
   * @param {string} text
   * @param {Point} at
   * @param {TextStyle} style
   */
  write(text, { x, y }, { color, align = 'left', font = fonts.normal, maxWidth }) {
    this.context.fillStyle = this.color(color);
    this.context.textAlign = align;
    this.context.font = font;
    this.context.fillText(text, x, y, maxWidth);
  }

  /**
   * Writes text with a halo, which keeps it readable on top of lines.
   * @param {string} text
   * @param {Point} at
   * @param {string} color
   */
  writeOutlined(text, at, color) {
    const { context } = this;
    context.textAlign = 'left';
    context.font = fonts.normal;
    context.lineWidth = haloWidth;
    context.lineJoin = 'round';
    context.strokeStyle = this.color('paper');
    context.strokeText(text, at.x, at.y);

    this.write(text, at, { color });
  }

  /**
   * Writes text that runs downward.
   * @param {string} text
   * @param {Point} at
   * @param {TextStyle} style
   */
  writeDownward(text, { x, y }, style) {
    this.temporarily(() => {
      this.context.translate(x, y);
      this.context.rotate(Math.PI / 2);
      this.write(text, { x: 0, y: 0 }, style);
    });
  }

  /**
   * Returns the width of a text in pixels.
   * @param {string} text
   * @param {string} font
   */
  measure(text, font = fonts.normal) {
    this.context.font = font;
    return this.context.measureText(text).width;
  }

  /**
   * Shortens text until it fits.
   * @param {string} text
   * @param {number} room
   */
  fit(text, room) {
    let length = Math.floor(room / minCharacterWidth);
    if (text.length <= length && this.measure(text) <= room) return text;

    length = Math.min(length, text.length - 1);
    while (length > 1 && this.measure(`${text.slice(0, length)}…`) > room) length -= 1;
    return `${text.slice(0, length)}…`;
  }
}

/**
 * Returns the canvas's 2D context, or throws if the browser has none.
 * @param {HTMLCanvasElement} canvas
 */
export function contextOf(canvas) {
  const context = canvas.getContext('2d');
  if (!context) throw new Error('this browser cannot draw on a canvas');
  return context;
}

/**
 * Returns the outline of a circle, to fill or to stroke.
 * @param {Point} center
 * @param {number} radius
 */
export function circle({ x, y }, radius) {
  const path = new Path2D();
  path.arc(x, y, radius, 0, 2 * Math.PI);
  return path;
}

/**
 * Returns a straight path.
 * @param {Point} from
 * @param {Point} to
 */
export function line(from, to) {
  return new Path2D(`M${from.x} ${from.y}L${to.x} ${to.y}`);
}
