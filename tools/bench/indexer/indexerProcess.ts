import { runIndexer, type ChainSettings } from "../../../test/support/scenes/runningIndexer";
import { useFastKeccak } from "../../../runtime/fastKeccak";

// Runs an indexer in a child process and sends its URL to the parent. The command-line argument contains the chains and
// settings as JSON.

const [chains, settings] = JSON.parse(process.argv[2] ?? "") as [ChainSettings[], object];
void useFastKeccak()
  .then(() => runIndexer(chains, settings))
  .then(({ url }) => process.send?.(url));
