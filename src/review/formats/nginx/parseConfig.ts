import {
  assertTemplateRendered,
  createOffsetToLineMapper,
  type ImportedTextFile,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import { ConfigFileDirective } from "../../../input/configFiles/directive.js";

/** As in nginx, a `#` or a quote is special only at the start of a word. */
const TOKEN = /#.*|"[^"\\]*(?:\\[\s\S][^"\\]*)*"|'[^'\\]*(?:\\[\s\S][^'\\]*)*'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;
const MAX_BLOCK_DEPTH = 100;

/**
 * Parses the directives and blocks of an nginx config file.
 * @throws UnparsableFileError
 */
export function parseNginxConfig(source: ImportedTextFile): ConfigFileDirective {
  assertTemplateRendered(source);
  const { file, text } = source;
  const getLine = createOffsetToLineMapper(text);
  const stack = [new ConfigFileDirective("", { file, line: 1 })];
  let open: { directive: ConfigFileDirective; args: string[] } | undefined;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token.startsWith("#")) continue;
    const at = { file, line: getLine(index) };
    if (token === "{" && stack.push(open?.directive ?? new ConfigFileDirective("", at)) > MAX_BLOCK_DEPTH)
      throw new UnparsableFileError(at, `has blocks nested more than ${MAX_BLOCK_DEPTH} deep`);
    if (token === "}" && stack.length === 1) throw new UnparsableFileError(at, 'this "}" closes no block; remove it');
    if (token === "}") stack.pop();
    const word = /^["']/.test(token) ? token.slice(1, -1) : token;
    if (/^[{};]$/.test(token)) open = undefined;
    else if (open) open.args.push(word);
    else {
      const args: string[] = [];
      open = { directive: new ConfigFileDirective(word, at, args), args };
      stack.at(-1)!.children.push(open.directive);
    }
  }
  if (stack.length > 1)
    throw new UnparsableFileError(
      stack.at(-1)!.at,
      'this block has no closing "}"; check whether the file is truncated',
    );
  return stack[0]!;
}

/** A `proxy_pass` line, or its counterpart for another protocol. */
export interface NginxRoute {
  readonly line: ConfigFileDirective;
  /** The name of an upstream, or a host. */
  readonly target: string;
  /** Looks up a directive of its module by the rest of its name, such as `connect_timeout`, as the route inherits it. */
  get(name: string): ConfigFileDirective | undefined;
  /** Looks up any directive by its whole name in the same way. */
  find(key: string): ConfigFileDirective | undefined;
}

/** Each variable is inherited on its own, so `set` is known by its variable. */
const getScopeKey = ({ key, text }: ConfigFileDirective): string => (key === "set" ? text : key);

/** Lists the upstream blocks and routes of files, of which some may be included in the `http` block of another. */
export function collectNginxBlocks(files: readonly ConfigFileDirective[]): {
  upstreams: ConfigFileDirective[];
  routes: NginxRoute[];
} {
  const upstreams: ConfigFileDirective[] = [];
  const routes: NginxRoute[] = [];
  const index = (blocks: readonly ConfigFileDirective[]) =>
    new Map(blocks.flatMap(({ children }) => children).map((child) => [getScopeKey(child), child]));
  const visit = (block: ConfigFileDirective, outer: readonly ReadonlyMap<string, ConfigFileDirective>[]): void => {
    const scopes = [index([block]), ...outer];
    const find = (key: string) => scopes.map((scope) => scope.get(key)).find(Boolean);
    // A backend is often set in a variable, so that nginx resolves its name again for each request.
    const getTarget = ({ text }: ConfigFileDirective): string =>
      text
        .replace(/\$\{?(\w+)\}?/, (whole, name) => find(`$${name}`)?.args[1] ?? whole)
        .replace(/^\w+:\/\/(?:[^/@]*@)?/, "")
        .split(/[/$\s]/)[0]!;
    for (const line of block.children) {
      const [, module] = /^(proxy|fastcgi|grpc|uwsgi|scgi)_pass$/.exec(line.key) ?? [];
      if (module) routes.push({ line, find, get: (name) => find(`${module}_${name}`), target: getTarget(line) });
      else if (line.key === "upstream") upstreams.push(line);
      else if (line.children.length > 0) visit(line, scopes);
    }
  };
  const included = files.filter((file) => !file.findAny("http", "stream"));
  const http = index([...files.flatMap((file) => file.findAll("http")), ...included]);
  for (const file of files) visit(file, included.includes(file) ? [http] : []);
  return { upstreams, routes };
}
