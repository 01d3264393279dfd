import { posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { extract, read } from './sources';

/** Returns a group for each section of a table of contents, with the pages that it links, under their own titles. */
export function sidebar(contents: string): DefaultTheme.SidebarItem[] {
  const [, ...sections] = read(contents).split(/^## /m);
  return sections.map((section, index) => {
    const links = section.matchAll(/]\(([^):#]+\.md)[#)]/g);
    const pages = Array.from(links, (link) => posix.join(posix.dirname(contents), link[1]));
    return { text: section.split('\n', 1)[0], collapsed: index > 0, items: [...new Set(pages)].map(item) };
  });
}

function item(page: string): DefaultTheme.SidebarItem {
  if (page === 'README.md') return { text: 'Quick start', link: '/' };
  return { text: extract(page, /^# (.*)/m).replaceAll('`', ''), link: `/${page}` };
}
