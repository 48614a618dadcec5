import { proveMessage } from "../proof/proveMessage";
import { serveProof } from "./proofWorker";

serveProof(proveMessage);
