import { runIndexer, type ChainSettings } from "../../../test/support/scenes/runningIndexer";
import { useFastKeccak } from "../../../runtime/fastKeccak";

// Runs an index in a process of its own, and sends its URL to the parent. The argument has chains and settings as JSON.

const [chains, settings] = JSON.parse(process.argv[2] ?? "") as [ChainSettings[], object];
void useFastKeccak()
  .then(() => runIndexer(chains, settings))
  .then(({ url }) => process.send?.(url));
