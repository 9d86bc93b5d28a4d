/** Released names of protocol/model/index.ts. */
export { validateManifest as manifestFault } from "../protocol/model/messages/manifest.ts";
export { EPOCH_SERIALS as REIGN_SERIALS } from "../protocol/model/messages/authority.ts";
export { requestIdOf as letterIdOf } from "../protocol/model/messages/orders.ts";
export { sealedBox as letterBox } from "../protocol/model/sealed-box.ts";
export { sealPayload as sealParcel } from "../protocol/model/sealed-box.ts";
export { openPayload as openParcel } from "../protocol/model/sealed-box.ts";
export { PrivateFieldHost as Given } from "../protocol/model/memo.ts";
export {
  LEADER_HINT_BYTES_MAX as BEARINGS_BYTES_MAX,
  leaderHint as bearings,
} from "../protocol/model/messages/liveness.ts";
export {
  type ListedGuest as RosterGuest,
  type ListedMember as RosterMember,
  MEMBER_LIST_BYTES_MAX as ROSTER_BYTES_MAX,
  MEMBER_LIST_VOTE_KIND as ROSTER_VOTE_KIND,
  type MemberList as Roster,
  memberList as roster,
  type MemberListCertificate as RosterCertificate,
  memberListCertificate as rosterCertificate,
  memberListPrepare as rosterPrepare,
  memberListPromise as rosterPromise,
  memberListProposal as rosterProposal,
  memberListVote as rosterVote,
  MEMBERS_MAX as ROSTER_MEMBERS_MAX,
  MEMBERS_MAX_1 as ROSTER_MEMBERS_MAX_1,
} from "../protocol/model/messages/member-list.ts";
export {
  decodeMemberList as decodeRoster,
  encodeMemberList as encodeRoster,
  MemberListSpace as RosterSpace,
} from "../protocol/model/messages/packed-member-list.ts";
export { DISPUTE_PANEL as JURY } from "../protocol/model/messages/evaluation.ts";
