// The site of the manual. deploy/manual builds it in target/manual, to which all paths here are relative.
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { drawDiagrams, rewriteLinks } from './markdown';
import { search } from './search';
import { sidebar } from './sidebar';
import { repositoryUrl, version } from './sources';

const contributors = sidebar('src-docs/internals/README.md');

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
      { text: 'For contributors', link: '/src-docs/internals/README' },
      { text: 'Source', link: repositoryUrl },
    ],
    sidebar: {
      '/': sidebar('src-docs/README.md'),
      '/src-docs/internals/': contributors,
      '/src-docs/contributing': contributors,
    },
    outline: [2, 3],
    search,
  },
});
