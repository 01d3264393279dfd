import type { Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { MermaidDiagram } from './diagram';
import './style.css';

/** The search field takes 64 characters, and the cause in a pasted log line comes later. */
function allowLongQueries({ target }: Event): void {
  if (target instanceof HTMLInputElement && target.type === 'search') target.removeAttribute('maxlength');
}

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => {
    app.component('MermaidDiagram', MermaidDiagram);
    if (typeof document !== 'undefined') document.addEventListener('focusin', allowLongQueries);
  },
} satisfies Theme;
