// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {Base64} from "@openzeppelin/contracts/utils/Base64.sol";
import {Hashes} from "@openzeppelin/contracts/utils/cryptography/Hashes.sol";
import {P256} from "@openzeppelin/contracts/utils/cryptography/P256.sol";
import {PasskeyAccount} from "../src/PasskeyAccount.sol";
import {PasskeyFactory} from "../src/PasskeyFactory.sol";
import {vm} from "./Vm.sol";

/// @dev This EVM has no P-256 precompile, so the gas is that of the slowest chains.
contract PasskeyAccountTest {
    uint256 constant KEY = 7;
    bytes1 constant VERIFIED = 0x05; // the user is present and verified
    PasskeyFactory factory;
    address account;
    bytes signed;

    function setUp() public {
        factory = new PasskeyFactory();
        account = create(KEY);
        signed = sign(KEY, "login", 0, VERIFIED);
    }

    function create(uint256 key) private returns (address) {
        (uint256 x, uint256 y) = vm.publicKeyP256(key);
        return factory.create(bytes32(x), bytes32(y));
    }

    function sign(uint256 key, bytes32 hash, bytes32 other, bytes1 flags) private pure returns (bytes memory) {
        string memory challenge = Base64.encodeURL(abi.encodePacked(Hashes.commutativeKeccak256(hash, other)));
        bytes memory client = abi.encodePacked('{"type":"webauthn.get","challenge":"', challenge, '"}');
        bytes memory data = abi.encodePacked(sha256("video.example"), flags, uint32(0));
        (bytes32 r, bytes32 s) = vm.signP256(key, sha256(abi.encodePacked(data, sha256(client))));
        if (uint256(s) > P256.N / 2) s = bytes32(P256.N - uint256(s));
        return abi.encodePacked(abi.encode(r, s, 23, 1, data, client), other);
    }

    function accepts(address who, bytes32 hash, bytes memory signature) private view returns (bool) {
        return PasskeyAccount(who).isValidSignature(hash, signature) == PasskeyAccount.isValidSignature.selector;
    }

    function test_GasOfACheck() public view {
        require(accepts(account, "login", signed), "refused");
    }

    function test_GasOfAnAccount() public {
        require(create(KEY + 1).code.length == 45 + 64, "code");
    }

    function test_ImplementationAcceptsNothing() public view {
        require(!accepts(factory.implementation(), "login", signed), "accepted");
    }

    function testFuzz_OnlyItsKeySignsAndOnlyTheHashesSigned(uint248 seed, bytes32 hash, bytes32 other) public {
        uint256 key = uint256(seed) + KEY + 1;
        bytes memory signature = sign(key, hash, other, VERIFIED);
        require(accepts(create(key), hash, signature), "refused");
        require(!accepts(account, hash, signature), "another account");
        require(!accepts(create(key), ~hash, signature), "another hash");
    }

    function testFuzz_UserMustBeVerified(bytes1 flags) public view {
        bool valid = flags & VERIFIED == VERIFIED && flags & 0x18 != 0x10; // backed up, but not eligible
        require(accepts(account, "login", sign(KEY, "login", 0, flags)) == valid, "flags");
    }

    function testFuzz_ChangedSignatureIsRefused(uint8 place, bytes1 change) public view {
        vm.assume(change != 0);
        bytes memory signature = signed;
        signature[place] ^= change; // the first 256 bytes have no padding
        (bool ran, bytes memory answer) =
            account.staticcall{gas: 1_000_000}(abi.encodeCall(PasskeyAccount.isValidSignature, ("login", signature)));
        require(!ran || bytes4(answer) == 0xffffffff, "accepted");
    }

    function testFuzz_GarbageIsRefused(bytes32 hash, bytes calldata signature) public view {
        require(!accepts(account, hash, signature), "accepted");
    }

    function testFuzz_ItDoesNothingElse(bytes calldata data, uint64 value) public {
        vm.assume(bytes4(data) != PasskeyAccount.isValidSignature.selector);
        vm.deal(address(this), value);
        (bool ran,) = account.call{value: value}(data);
        require(!ran, "ran");
    }
}
