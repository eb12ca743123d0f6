// The controls above a live game, with which the player runs, stops and steps its clock.

import { element, setText, span } from '../../util/dom.js';
import { button } from '../../util/widgets.js';

/** The slider selects a power of two. */
const speedExponents = { min: -2, max: 4, value: 0 };

export class ClockControls {
  #slider = element('input', { type: 'range', ...speedExponents, 'aria-label': 'Speed' });
  #readout = span('quiet reading');
  #notice = element('b', { role: 'status' });
  #nowMs = 0;
  #runButton;
  #stepButton;
  #healButton;

  /** @param {{toggle: () => unknown, step: () => unknown, heal: () => unknown}} actions */
  constructor({ toggle, step, heal }) {
    this.#runButton = element('button', { class: 'primary', onclick: toggle });
    this.#stepButton = button('Step', step);
    this.#stepButton.title = 'Stop when the next message has been sent or has arrived';
    this.#healButton = button('Heal the network', heal);
    this.#slider.addEventListener('input', () => this.#showReadout());

    const buttons = [this.#runButton, this.#stepButton, this.#healButton];
    this.box = element(
      'div',
      { class: 'controls' },
      ...buttons,
      this.#slider,
      this.#readout,
      this.#notice,
    );
  }

  /** How many times faster than normal the player wants the game to run. */
  get speed() {
    return 2 ** Number(this.#slider.value);
  }

  /** @param {{nowMs: number, isRunning: boolean, isOver: boolean, canHeal: boolean}} state */
  show({ nowMs, isRunning, isOver, canHeal }) {
    setText(this.#runButton, isRunning ? 'Stop' : 'Run');
    this.#runButton.disabled = isOver;
    this.#stepButton.disabled = isOver;
    this.#healButton.disabled = isOver || !canHeal;

    this.#nowMs = nowMs;
    this.#showReadout();
    setText(this.#notice, '');
  }

  /** @param {string} text stays beside the controls until the game continues */
  showNotice(text) {
    setText(this.#notice, text);
  }

  #showReadout() {
    const speed = `${speedText(this.speed)} speed`;
    this.#slider.ariaValueText = speed;
    const seconds = this.#nowMs / 1000;
    this.#readout.textContent = `${speed} · ${seconds.toFixed(2)} s`;
  }
}

/** @param {number} speed */
function speedText(speed) {
  if (speed === 1) return 'normal';
  return speed < 1 ? `1/${1 / speed}` : `${speed}×`;
}
