// The studio: the pages on which creators upload videos, say who may watch them, and see it work.
import '../../player/src/ui/colours.css';
import './css/base.css';
import './css/studio.css';
import { render } from 'preact';
import { App } from './app';
import { translated } from './lang';

await translated();
const place = document.getElementById('app');
if (place) render(<App />, place);
