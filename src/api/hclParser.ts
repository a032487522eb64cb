import type { HclParser } from "../review/formats/terraform/source/syntax/ast.js";
import { createHclParser } from "../review/formats/terraform/source/syntax/hclParser.js";
import { packageRootDir } from "./presetCatalog.js";

let parser: Promise<HclParser> | undefined;

async function compileParser(): Promise<HclParser> {
  const { Language, Parser } = await import("web-tree-sitter");
  await Parser.init();
  const grammar = await Language.load(`${packageRootDir}dist/grammars/tree-sitter-hcl.wasm`);
  return createHclParser(new Parser().setLanguage(grammar));
}

/** Loads the parser for Terraform source code: tree-sitter and its HCL grammar, as WebAssembly. It is cached. */
export function loadHclParser(): Promise<HclParser> {
  parser ??= compileParser();
  return parser;
}
