import { ZeroAddress, ZeroHash, toBeHex } from "ethers";
import type { NamesAbi } from "../../../../protocol/abi/names";
import { outlineOf } from "../../../../protocol/names";
import type { Handlers } from "../../handlers/handler";

/** Handlers of `Names`. */
export const NAME_HANDLERS: Handlers<NamesAbi> = {
  NameCreated({ changes, text }) {
    const node = text("node");
    const name = text("name");
    const holder = text("holder");
    changes.set("name", node, { name, holder });
    changes.update("outline", outlineOf(name), (oldest) => oldest ?? name);
  },
  Transfer({ changes, text }) {
    const node = toBeHex(text("tokenId"), 32);
    const from = text("from");
    const holder = text("to");
    changes.update("name", node, (known) => known && { ...known, holder });
    if (from !== ZeroAddress) changes.set("named", `${from}:${node}`, undefined);
    changes.set("named", `${holder}:${node}`, true);
  },
  PrimaryNameSet: ({ changes, text }) =>
    changes.set("primary", text("account"), text("node") === ZeroHash ? undefined : text("node")),
};
