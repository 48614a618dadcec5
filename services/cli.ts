import { Command } from "commander";
import { runCommand, serve } from "../runtime/command";
import type { Started } from "../runtime/lifecycle";
import type { Log } from "../runtime/log/log";

// Entry point of `npm run site`. A process loads the code of its own service only.

const program = new Command("site").description("Serves the public, without a validator's key.");

/** Adds the command `name`, which reads `<name>.yaml` and runs the service until it is stopped. */
function addService<Config extends { readonly logLevel: string }>(
  name: string,
  description: string,
  configure: (path: string) => Promise<Config>,
  start: (config: Config, log: Log) => Promise<Started>,
): void {
  program
    .command(name)
    .description(description)
    .option("-c, --config <path>", "configuration file", `${name}.yaml`)
    .action(async (options: { readonly config: string }) => {
      const config = await configure(options.config);
      process.exitCode = await serve({ operator: name, level: config.logLevel }, async (log) => {
        const started = await start(config, log);
        log.info({ address: started.address }, `${name} started`);
        return started;
      });
    });
}

addService(
  "web",
  "serve the pages where people play",
  async (path) => (await import("./site/webConfig")).loadWebConfig(path),
  async (config, log) => (await import("./site/startWeb")).startWeb(config, log),
);
addService(
  "index",
  "index the chains and layer 2, and serve the explorer's API",
  async (path) => (await import("./index/indexConfig")).loadIndexConfig(path),
  async (config, log) => {
    await (await import("../runtime/fastKeccak")).useFastKeccak();
    return (await import("./index/startIndex")).startIndex(config, log);
  },
);

runCommand(program);
