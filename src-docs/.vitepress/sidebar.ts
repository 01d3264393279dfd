import type { DefaultTheme } from 'vitepress';
import { extract, read } from './sources';

/** Returns a group for each section of src-docs/README.md, with the pages that it links, under their own titles. */
export function sidebar(): DefaultTheme.SidebarItem[] {
  const [, ...sections] = read('src-docs/README.md').split(/^## /m);
  return sections.map((section, index) => {
    const pages = Array.from(section.matchAll(/]\(([^):#]+\.md)[#)]/g), (link) => link[1]);
    return { text: section.split('\n', 1)[0], collapsed: index > 0, items: [...new Set(pages)].map(item) };
  });
}

function item(page: string): DefaultTheme.SidebarItem {
  if (page === '../README.md') return { text: 'Quick start', link: '/' };
  return { text: extract(`src-docs/${page}`, /^# (.*)/m).replaceAll('`', ''), link: `/src-docs/${page}` };
}
