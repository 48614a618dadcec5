import { JsonRpcProvider, makeError, type JsonRpcError } from "ethers";
import { network } from "hardhat";
import type { Program } from "../../harness/program";
import { rpcRequest } from "../../harness/runtimeOf";

/** An ethers provider on the tests' chain, whose requests all pass through a program. It opens no connection. */
export class ProgramProvider extends JsonRpcProvider {
  constructor(private readonly program: Program) {
    super(undefined, network.config.chainId, { staticNetwork: true, cacheTimeout: -1 });
  }

  override send(method: string, params: unknown[]): Promise<unknown> {
    const rethrow = ({ code = -32_000, message = "", data }: Partial<JsonRpcError["error"]>): never => {
      throw this.getRpcError({ id: 0, jsonrpc: "2.0", method, params }, { id: 0, error: { code, message, data } });
    };
    return this.program.request(rpcRequest(method), {
      act: () => network.provider.send(method, params).catch(rethrow),
      fail: () => Promise.reject(makeError("server response 503 Service Unavailable", "SERVER_ERROR")),
    });
  }
}
