import { startAnvil } from "../../../../../../devnet/nodes/nodes";
import { shouldRehashBlocks } from "../../../../../runtime/chain/finality/nodeHeaders";

describe("verifyHeader", () => {
  shouldRehashBlocks("anvil", startAnvil);
});
