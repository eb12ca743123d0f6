// Assembles one user's editor. README.md describes how it talks to its server.

import { find } from '../../../../viewer/experiment/dom.js';
import { Draft } from './draft.js';
import { Editor } from './editor.js';
import { HistorySlider } from './history.js';
import { showMerges } from './merges.js';
import { drawPaper } from './paper.js';
import { Session } from './session.js';
import { connectCutSwitch, showStatus } from './status.js';

const draft = new Draft();
const historySlider = new HistorySlider(find('#slider'), draft);

const editor = new Editor(find('#area'), draft, () => {
  if (!historySlider.isInPast) drawPaper(draft);
});

const session = new Session(draft, editor, (reply) => {
  showStatus(reply);
  historySlider.setLength(reply.steps);
  showMerges(reply);
});

connectCutSwitch();
session.run();
