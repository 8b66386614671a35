// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {IERC1271} from "@openzeppelin/contracts/interfaces/IERC1271.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {Hashes} from "@openzeppelin/contracts/utils/cryptography/Hashes.sol";
import {WebAuthn} from "@openzeppelin/contracts/utils/cryptography/WebAuthn.sol";

/// @title PasskeyAccount
/// @notice An account that can only sign in, with one passkey. It has no storage, owner or
/// upgrade, and makes no transfers: whatever is sent to it stays there.
/// @dev Each account is a clone whose code ends with the public key. Viewers' addresses depend
/// on the compiled code of this contract and its factory, so neither may ever change.
contract PasskeyAccount is IERC1271 {
    /// @param signature the ABI-encoded fields of WebAuthn.WebAuthnAuth, followed by a second
    /// hash. The challenge covers both hashes, because a new device knows two candidates for the
    /// passkey's address, and signs a message for each with one prompt.
    function isValidSignature(bytes32 hash, bytes calldata signature) external view returns (bytes4) {
        (bool decoded, WebAuthn.WebAuthnAuth calldata auth) = WebAuthn.tryDecodeAuth(signature);
        if (!decoded) return 0xffffffff;
        bytes32 challenge = Hashes.commutativeKeccak256(hash, bytes32(signature[signature.length - 32:]));
        (bytes32 x, bytes32 y) = abi.decode(Clones.fetchCloneArgs(address(this)), (bytes32, bytes32));
        bool valid = WebAuthn.verify(abi.encodePacked(challenge), auth, x, y);
        return valid ? IERC1271.isValidSignature.selector : bytes4(0xffffffff);
    }
}
