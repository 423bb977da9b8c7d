package dev.vedette.controller.group;

import dev.vedette.topology.Group;
import java.util.List;

/**
 * A node's part of its sentinel's {@link PeerStatus}, whose run ID is the member's ID.
 *
 * @param secretIds public names of its cluster secrets
 * @param revision the last revision of the group that the node has tried to apply
 * @param problem why that has failed, or empty
 */
public record MemberStatus(
        String groupId, Group.Member member, List<String> secretIds, long revision, String problem) {}
