// What all experiments share: controls, drawing and a clock (docs/LESSONS.md). The book joins this file, a lesson's
// model.js and its experiment.js into one script.

// Controls, as HTML. Each one edits the setting `name`.
const choices = (type, name, title, values) => `<fieldset><legend>${title}</legend>${
  values.map(value => `<label><input type="${type}" name="${name}" value="${value}">${value}</label>`).join('')}</fieldset>`;
const slider = (name, title, min, max, step) => `<label class="field"><span>${title}: <b aria-hidden="true"></b></span>
  <input type="range" name="${name}" min="${min}" max="${max}" step="${step}"></label>`;

// Shapes, as SVG. A picture is 360 units wide, and `style` lists classes from experiment.css.
const text = (x, y, words, style = '') => `<text x="${x}" y="${y}" class="${style}">${words}</text>`;
const disk = (x, y, radius, style) => `<circle cx="${x}" cy="${y}" r="${radius}" class="${style}"/>`;
const box = (x, y, width, height, style) => `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="4" class="${style}"/>`;
const line = (points, style) => `<polyline points="${points.join(' ')}" class="${style}"/>`;

// An arrow between two points, which stays `margin` away from each.
function arrow([x1, y1], [x2, y2], margin, style) {
  const length = Math.hypot(x2 - x1, y2 - y1), [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const point = (along, aside = 0) => [x1 + along * dx - aside * dy, y1 + along * dy + aside * dx], tip = length - margin;
  return [line([point(margin), point(tip - 8)], style), `<polygon points="${[point(tip), point(tip - 11, 5), point(tip - 11, -5)].join(' ')}" class="${style}"/>`];
}

// Plots the last 30 values of each series, whose key is its style. The axis ends at a multiple of `unit`.
function chart(top, unit, series) {
  const recent = Object.entries(series).map(([style, values]) => [style, values.slice(-30)]);
  const max = unit * Math.ceil(Math.max(unit, ...recent.flatMap(([, values]) => values)) / unit);
  const y = value => top + 80 * (1 - value / max);
  return [
    [0, max / 2, max].map(value => [line([[44, y(value)], [352, y(value)]], 'grid'), text(38, y(value), value, 'end')]),
    recent.map(([style, values]) => line(values.map((value, i) => [352 - 308 / 29 * (values.length - 1 - i), y(value)]), style)),
  ];
}

// Replaces the lesson's note for readers on GitHub. The controls edit `settings` in place, after which draw() gets the
// name of the edited setting, may adjust others, and returns the new {shapes, summary}. The summary states in words
// what the shapes show.
class Panel {
  isPlaying = false;

  constructor({title, height, controls, settings, draw}) {
    const note = document.getElementById('experiment');
    note.outerHTML = `<form class="experiment" aria-label="${title}" autocomplete="off">
      <div><svg viewBox="0 0 360 ${height}" role="img" aria-label="${title}"></svg><p role="status"></p></div>
      <div><div class="buttons"></div>${controls.join('')}</div></form>`;
    const form = document.querySelector('.experiment');
    Object.assign(this, {form, settings, draw, picture: form.querySelector('svg'), row: form.querySelector('.buttons')});

    for (const input of form.querySelectorAll('input')) {
      if (['radio', 'checkbox'].includes(input.type)) input.checked = [settings[input.name]].flat().includes(input.value);
      else input.value = settings[input.name];
    }
    form.onsubmit = () => false;
    form.oninput = ({target: {name, type, value}}) => {
      if (type === 'checkbox') settings[name] = new FormData(form).getAll(name);
      else settings[name] = type === 'range' ? Number(value) : value;
      this.show(name);
    };
    this.show();
  }

  show(changed) {
    const {shapes, summary} = this.draw(changed), status = this.form.querySelector('[role=status]');
    this.picture.innerHTML = shapes.flat(Infinity).join('');
    if (status.textContent !== summary) status.textContent = summary;
    for (const input of this.form.querySelectorAll('[type=range]')) {
      input.value = input.parentNode.querySelector('b').textContent = this.settings[input.name];
    }
  }

  // Moves a slider as if the reader had, and therefore within its limits.
  set(name, value) {
    const input = this.form.elements[name];
    input.value = value;
    input.dispatchEvent(new Event('input', {bubbles: true}));
  }

  // Calls tap(x, y) in the picture's units. Like a drag, a tap must be a shortcut for a control that a keyboard reaches.
  onTap(tap) {
    this.picture.classList.add('tappable');
    this.picture.onclick = event => tap(...this.#pointOf(event));
  }

  // Calls grab(x, y) when a drag starts, and then the function that it returns with each distance to the right.
  onDrag(grab) {
    const {picture} = this;
    picture.classList.add('draggable');
    picture.onpointerdown = down => {
      const [x, y] = this.#pointOf(down), move = grab(x, y);
      picture.setPointerCapture(down.pointerId);
      picture.onpointermove = event => move(this.#pointOf(event)[0] - x);
    };
    picture.onpointerup = picture.onpointercancel = () => { picture.onpointermove = null; };
  }

  #pointOf({clientX, clientY}) {
    const {x, y} = new DOMPoint(clientX, clientY).matrixTransform(this.picture.getScreenCTM().inverse());
    return [x, y];
  }

  addButton(label, action) {
    const button = Object.assign(document.createElement('button'), {type: 'button', className: 'md-button', textContent: label});
    button.onclick = () => { action(); this.show(); };
    return this.row.appendChild(button);
  }

  // Puts the buttons that follow on a new line.
  startRow() {
    this.row = this.row.insertAdjacentElement('afterend', this.row.cloneNode());
  }

  // Calls advance(ms) whenever the picture is in view and the reader hasn't paused it. For a reader who prefers reduced
  // motion, time passes only with the button `skip`, a {label, ms}.
  addClock({speed, skip, advance}) {
    const button = this.addButton('Play', () => setPlaying(!this.isPlaying));
    button.classList.add('play');
    this.addButton(skip.label, () => advance(skip.ms));

    let frame;
    const play = before => {
      frame = requestAnimationFrame(now => {
        const {top, bottom} = this.picture.getBoundingClientRect();
        if (before && bottom > 0 && top < innerHeight) {
          advance(Math.min(now - before, 100) * speed);  // a tab gets no frames while it is hidden
          this.show();
        }
        play(now);
      });
    };
    const setPlaying = isPlaying => {
      this.isPlaying = isPlaying;
      button.textContent = isPlaying ? 'Pause' : 'Play';
      this.form.querySelector('[role=status]').ariaLive = isPlaying ? 'off' : 'polite';
      cancelAnimationFrame(frame);
      if (isPlaying) play();
    };

    const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
    reducedMotion.onchange = () => setPlaying(false);
    setPlaying(!reducedMotion.matches);
  }
}
