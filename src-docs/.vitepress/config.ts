// The site of the manual. deploy/manual builds it in target/manual, to which all paths here are relative.
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { drawDiagrams, rewriteLinks } from './markdown';
import { sidebar } from './sidebar';
import { repositoryUrl, version } from './sources';

export default defineConfig({
  title: `PaxosKV ${version}`,
  description: 'The manual of PaxosKV, a replicated, linearizable key-value store',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  srcDir: 'pages',
  outDir: 'site',
  rewrites: { 'README.md': 'index.md' },
  ignoreDeadLinks: 'localhostLinks', // these lead to the reader's own cluster
  markdown: {
    // The pages are written for GitHub, which has other anchors, and no attributes in braces.
    anchor: { slugify: (heading: string): string => slug(heading) },
    attrs: { disable: true },
    config: (markdown) => void markdown.use(rewriteLinks).use(drawDiagrams),
  },
  vite: { build: { chunkSizeWarningLimit: 2000 } }, // the search index is one chunk
  themeConfig: {
    nav: [
      { text: 'Contents', link: '/src-docs/README' },
      { text: 'Troubleshooting', link: '/src-docs/operations/troubleshooting' },
      { text: 'Source', link: repositoryUrl },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          searchOptions: {
            // Of a pasted line, only the start of the message counts: not the fields of gRPC, REST or a log before it.
            tokenize: (query: string): string[] =>
              query
                .replace(/^.*(desc = |"detail":|(WARN|ERROR) +\[.*?\])/, '')
                .replace(/(https?:\/\/)?\d+(\.\d+){3}:\d+/g, '')
                .split(/[\s\p{P}]+/u)
                .filter(Boolean)
                .slice(0, 24),
            // Only the last word may be unfinished. Otherwise the word "a" would match most others.
            prefix: (_word: string, index: number, words: string[]): boolean => index === words.length - 1,
            // A pasted error should find its remedy before the reference, and before headings that share one of its words.
            boost: { title: 1.5, text: 1, titles: 0.5 },
            boostDocument: (url: string): number => {
              if (url.includes('/troubleshooting.')) return 2;
              if (url.includes('/kubernetes-troubleshooting.')) return 1.5;
              return /internals|changelog/.test(url) ? 0.6 : 1;
            },
          },
        },
      },
    },
  },
});
