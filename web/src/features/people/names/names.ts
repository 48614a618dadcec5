import { ZeroAddress } from "ethers";
import { NAME_LOOKUP } from "../../../../../protocol/abi/nameLookup";
import type { IndexedName } from "../../../../../protocol/apps/people/namesApi";
import { ensName, labelFault, labelsOf, meansAddress, nodeOf } from "../../../../../protocol/names";
import { spellsGeneratedName } from "../../../../../protocol/api/generatedName";
import { shownName } from "../../../../../protocol/api/shownName";
import { ask } from "../../../../../sdk/site/server";
import { t } from "../../../ui/language";
import { UserFacingError } from "../../../ui/userFacingError";
import type { Site } from "../../../chain/site";
import type { NameResolver } from "../../../chain/webApps";
import { cleanText } from "../../../../../protocol/input/text";

/** Matches the characters that can be mistaken for a letter from a to z. */
const LOOK_ALIKE = /[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Armenian}\p{sc=Cherokee}\p{Cf}\u{1d400}-\u{1d7ff}]/u;

const FAULTS = {
  length: t("Names must be 3 to 32 characters long."),
  hyphen: t("A hyphen must be between two letters or digits."),
  address: t("Names cannot start with 0x."),
};

/** Throws UserFacingError `NOT_A_NAME` unless a label is valid. */
function requireLabel(label: string): void {
  const fault = labelFault(label);
  if (fault === undefined) return;
  if (!("character" in fault)) throw new UserFacingError("NOT_A_NAME", FAULTS[fault.kind]);
  const { character } = fault;
  const code = `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`;
  throw new UserFacingError(
    "NOT_A_NAME",
    fault.kind === "foreign" && LOOK_ALIKE.test(character)
      ? t(
          "“{character}” ({code}) is not a letter from a to z, even if it looks like one. Use only a to z, digits and hyphens.",
          { character, code },
        )
      : t("Names cannot contain “{character}”. Use only a to z, digits and hyphens.", { character }),
  );
}

/**
 * Converts a name that the user entered to its ENS form, such as `alice.cos`.
 * @throws UserFacingError `NOT_A_NAME` if the name is invalid.
 */
export function parseName(text: string): string {
  const labels = labelsOf(text);
  labels.forEach(requireLabel);
  return [...labels, "cos"].join(".");
}

/** Reads the owner of a name, given in ENS form, from the chain. Returns undefined if the name is not registered. */
export async function holderOfName(site: Site, name: string): Promise<string | undefined> {
  const holder = await site.contract("Names", NAME_LOOKUP).read("addr", [nodeOf(name)]);
  return holder === ZeroAddress ? undefined : holder;
}

/** Returns a warning if a name resembles a generated name or an older name, or if the indexer cannot tell. */
export async function likenessOf({ server }: Site, name: string): Promise<string | undefined> {
  const given = shownName(name);
  const [label = ""] = labelsOf(name);
  if (spellsGeneratedName(label)) {
    return t("{given} looks like a generated name, but anyone could have registered it. Check the address.", { given });
  }
  const found = await ask<IndexedName>(server, `/api/names/${name}`).catch(() => undefined);
  if (found === undefined) return t("Could not check for look-alike names. Check the spelling carefully.");
  if (found.resembles === undefined) return undefined;
  const older = shownName(found.resembles);
  return t("{given} looks like the older name {older}. Check the spelling carefully.", { given, older });
}

/**
 * Parses a recipient's name. A generated name gets its own error, because the usual advice to use hyphens would lead
 * to whoever has registered that spelling.
 */
function parseRecipient(text: string): string {
  if (ensName(text) === undefined && spellsGeneratedName(text)) {
    throw new UserFacingError(
      "GENERATED_NAME",
      t("Several players can have this generated name. Enter an address or a registered name."),
    );
  }
  return parseName(text);
}

export const NAME_RESOLVER: NameResolver = {
  parse: (text) => (meansAddress(cleanText(text)) ? undefined : parseRecipient(text)),
  ownerOf: holderOfName,
  warningFor: likenessOf,
};
