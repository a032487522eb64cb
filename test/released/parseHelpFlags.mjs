/** Lists the arguments and flags in a command's help, each flag with its choices: `scenario --nodes --method=auto|crude`. */
export function parseHelpFlags(help) {
  return help
    .split(/\n(?= {2}[^\s[])/)
    .filter((entry) => !/^ {2}(hasim|prism) /.test(entry))
    .flatMap((entry) => {
      const names = entry.match(/^ {2}((?:--[\w-]+(?:, )?)+|\w+)(?= {2}|\n)/)?.[1].split(", ") ?? [];
      const choices = [...(entry.match(/choices:([^\]]*)\]/)?.[1] ?? "").matchAll(/"([^"]+)"/g)].map(
        ([, choice]) => choice,
      );
      return names.map((name) => (choices.length > 0 ? `${name}=${choices.join("|")}` : name));
    });
}
