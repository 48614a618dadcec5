import { join } from "node:path";
import { SecretBox } from "../../../services/secrets/secretBox";
import { temporaryFolder } from "../temporaryFolder";

/** Returns a box with a new random key. */
export const newSecretBox = (): SecretBox => new SecretBox(join(temporaryFolder("secrets-"), "key-server.key"));
