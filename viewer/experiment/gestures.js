// Taps and drags in an experiment's picture, in the units of its coordinates. A gesture must be a
// shortcut for an ordinary control, so that a keyboard is enough.

/** @import {Point} from './shapes.js' */

/**
 * @param {MouseEvent} event
 * @param {SVGSVGElement} picture
 * @returns {Point}
 */
function positionOf(event, picture) {
  const screenToPicture = picture.getScreenCTM()?.inverse();
  const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(screenToPicture);
  return [x, y];
}

/**
 * Reports the position of each click or tap.
 * @param {SVGSVGElement} picture
 * @param {(position: Point) => void} handleTap
 */
export function onTap(picture, handleTap) {
  picture.classList.add('tappable');
  picture.addEventListener('click', (event) => handleTap(positionOf(event, picture)));
}

/**
 * Follows each drag with the mouse or a finger.
 * @param {SVGSVGElement} picture
 * @param {(start: Point) => (distance: number) => void} startDrag Called when a drag begins. It
 *   returns a function, which we then call with the pointer's distance to the right of the start.
 */
export function onHorizontalDrag(picture, startDrag) {
  picture.classList.add('draggable');

  picture.addEventListener('pointerdown', (downEvent) => {
    const [startX, startY] = positionOf(downEvent, picture);
    const followDrag = startDrag([startX, startY]);

    picture.setPointerCapture(downEvent.pointerId);
    picture.onpointermove = (moveEvent) => {
      const [x] = positionOf(moveEvent, picture);
      followDrag(x - startX);
    };
  });

  const endDrag = () => {
    picture.onpointermove = null;
  };
  picture.addEventListener('pointerup', endDrag);
  picture.addEventListener('pointercancel', endDrag);
}
