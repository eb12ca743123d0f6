// Makes the book's first paragraph playable: the reader is the network between a phone and a bank.
// We don't use the viewer for this, because students receive it only with stage 2.

import { find } from '../../../../viewer/experiment/dom.js';
import { Stage } from './stage.js';
import { Story } from './story.js';

const stage = new Stage(find('article > p'));
const story = new Story(stage);
story.startWithoutIds();
