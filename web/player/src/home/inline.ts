import { askEarly } from './startup';

window.asked = askEarly();
