import { expect } from "chai";
import { classifyRejection, minPriceOf } from "../../../protocol/broadcastError";
import { RpcError } from "../../../runtime/chain/endpoints/rpc";
import { rejectionOf } from "../../../runtime/chain/logs/logRejection";
import { NODE_ERRORS } from "./nodeErrors";

const SERVER_ERROR = -32_000;

describe("The error messages of node clients", () => {
  for (const [client, { pool, logs }] of Object.entries(NODE_ERRORS)) {
    it(`classifies each rejection of a transaction by ${client}, and reads the minimum tip`, () => {
      for (const [message, kind, { code = SERVER_ERROR, minPrice } = {}] of pool) {
        expect(classifyRejection({ code, message }), message).to.equal(kind);
        if (kind === "underpriced") expect(minPriceOf({ message }), message).to.equal(minPrice);
      }
    });

    if (logs === undefined) continue;
    it(`classifies each rejection of a request for logs by ${client}`, () => {
      for (const [message, kind, code = SERVER_ERROR] of logs) {
        expect(rejectionOf(new RpcError("node", "eth_getLogs", code, message, undefined)), message).to.equal(kind);
      }
    });
  }
});
