// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {IERC721Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";

/// @dev What the minter needs from a pass contract; AccessPass has it.
interface IBatchMintable {
    function hasRole(bytes32 role, address account) external view returns (bool);
    function mint(address to, uint256 tokenId) external;
    function mintUntil(address to, uint256 tokenId, uint64 expires) external;
}

/// @title PassMinter
/// @notice Mints many passes in one transaction, in any collection that has given it the minter role.
/// @dev It has no owner and no state, and it acts only for callers who have that collection's minter role themselves.
/// So it lets nobody do more than before, and a key that loses the role loses this way too.
contract PassMinter {
    /// @param expires Unix time; 0 for a pass that does not expire
    struct Minting {
        address to;
        uint256 tokenId;
        uint64 expires;
    }

    bytes32 private constant MINTER_ROLE = keccak256("MINTER_ROLE");

    error NotMinter(address caller);

    /// @notice Mints the passes. It skips those whose id is taken or whose recipient is the zero address.
    /// @return minted for each pass, whether it was minted
    function mintAll(IBatchMintable pass, Minting[] calldata all) external returns (bool[] memory minted) {
        if (!pass.hasRole(MINTER_ROLE, msg.sender)) revert NotMinter(msg.sender);
        minted = new bool[](all.length);
        for (uint256 i = 0; i < all.length; i++) {
            minted[i] = _mint(pass, all[i]);
        }
    }

    function _mint(IBatchMintable pass, Minting calldata m) private returns (bool) {
        bytes memory data = m.expires == 0
            ? abi.encodeCall(pass.mint, (m.to, m.tokenId))
            : abi.encodeCall(pass.mintUntil, (m.to, m.tokenId, m.expires));
        (bool done, bytes memory reason) = address(pass).call(data);
        if (done) return true;
        bytes4 selector = bytes4(reason);
        if (selector == IERC721Errors.ERC721InvalidSender.selector) return false; // the id is taken
        if (selector == IERC721Errors.ERC721InvalidReceiver.selector) return false;
        // Any other failure fails the batch. If running out of gas only skipped a pass, a node's estimate would be the
        // least gas with which the last passes are skipped.
        assembly ("memory-safe") {
            revert(add(reason, 32), mload(reason))
        }
    }
}
