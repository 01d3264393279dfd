// Plugins that let the pages work on the site as they do on GitHub.
import { posix } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';
import { sourceUrl } from './sources';

/** Leads links to the README to the home page, and those to other files outside the manual to the repository. */
export function rewriteLinks(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('rewrite-links', ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => block.children ?? [])) {
      const link = token.attrGet('href');
      if (link && !/^(#|\w+:)/.test(link)) token.attrSet('href', rewrite(env.relativePath, link));
    }
  });
}

function rewrite(page: string, link: string): string {
  const [path, fragment = ''] = link.split(/(?=#)/);
  const file = posix.join(posix.dirname(page), path);
  if (file === 'README.md') return `/${fragment}`;
  return /^src-docs\/.*\.md$/.test(file) ? link : sourceUrl(file) + fragment;
}

/** Hands the blocks in Mermaid's language to the theme. */
export function drawDiagrams(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('draw-diagrams', ({ tokens }) => {
    for (const token of tokens.filter(({ type, info }) => type === 'fence' && info === 'mermaid')) {
      token.type = 'html_block';
      token.content = `<MermaidDiagram source="${markdown.utils.escapeHtml(token.content)}" />\n`;
    }
  });
}
