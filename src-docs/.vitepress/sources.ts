// The repository, as the build in target/manual sees it. Each file is named by its path in the repository.
import { existsSync, readFileSync } from 'node:fs';

const root = '../..';

export const repositoryUrl = 'https://github.com/paxoskv/paxoskv';
export const version: string = extract('pom.xml', /^ {2}<version>(.*)<\/version>/m);

export function read(file: string): string {
  return readFileSync(`${root}/${file}`, 'utf8');
}

/** Returns the first group of a pattern that the file must contain. */
export function extract(file: string, pattern: RegExp): string {
  const match = pattern.exec(read(file));
  if (!match) throw new Error(`${file} does not contain ${pattern}`);
  return match[1];
}

/** Returns the address of a file or directory in this version. VitePress checks no external links, so this does. */
export function sourceUrl(file: string): string {
  if (!existsSync(`${root}/${file}`)) throw new Error(`dead link to ${file}`);
  return `${repositoryUrl}/blob/${version.endsWith('-SNAPSHOT') ? 'main' : `v${version}`}/${file}`;
}
