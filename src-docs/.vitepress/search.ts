// The search of the site. VitePress copies the functions of `miniSearch` to the browser, so they can use nothing outside.
import type { DefaultTheme } from 'vitepress';

export const search: DefaultTheme.Config['search'] = {
  provider: 'local',
  options: {
    detailedView: true,
    // The book for contributors is not searched.
    _render: (source, env, markdown): string =>
      /^src-docs\/(internals\/|contributing)/.test(env.relativePath) ? '' : markdown.render(source, env),
    miniSearch: {
      options: {
        // Drops words without a meaning of their own, and finds "nodes" by "node", and "maximum" by "max".
        processTerm: (word: string): string | null =>
          /^(a|an|the|to|of|in|on|for|from|with|and|or|my|i|how|do)$/i.test(word)
            ? null
            : word.toLowerCase().replace(/(?<=\w\w[^su])s$|(?<=^max)imum$/, ''),
      },
      searchOptions: {
        // Of a pasted line, only the start of the message counts: not the fields of gRPC, REST or a log before it.
        tokenize: (query: string): string[] =>
          query
            .replace(/^.*(desc = |"detail":|(WARN|ERROR) +\[.*?\])/, '')
            .replace(/(https?:\/\/)?\d+(\.\d+){3}:\d+/g, '')
            .split(/[\s\p{P}]+/u)
            .filter(Boolean)
            .slice(0, 24),
        // Only the last word may be unfinished.
        prefix: (_word: string, index: number, words: string[]): boolean => index === words.length - 1,
        // A pasted error should find its remedy before the reference, and before headings that share one of its words.
        boost: { title: 1.5, text: 1, titles: 0.5 },
        boostDocument: (url: string): number => {
          if (url.includes('/troubleshooting.')) return 2;
          if (url.includes('/kubernetes-troubleshooting.')) return 1.5;
          return /changelog|rest-routes/.test(url) ? 0.6 : 1;
        },
      },
    },
  },
};
