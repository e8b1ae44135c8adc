//! Finds the calls in a copy of a stack, with the crate `framehop` and the unwind tables of the loaded modules.
//!
//! The tables say for each instruction how to get from the registers of a function to those of its caller. That fails in
//! two cases, for which this file has fallbacks: in hand-written assembly whose rules `framehop` cannot evaluate, and
//! for a sleeping thread, whose frame pointer the kernel does not show.

use std::{iter, ops::Range};

use framehop::{CacheNative, FrameAddress, UnwindRegsNative, UnwinderNative};

use super::{
    memory,
    modules::{LoadedModule, loaded_modules},
    prologue::frame_bytes,
    stack_copy::{Registers, StackCopy},
    unwind_tables::{SectionBytes, unwind_sections},
};
use crate::{FRAMES_MAX, Stack};

/// The distance within which a frame is searched in the stack, and a prologue in the code.
const SEARCHED_BYTES: u64 = 4096;

/// The size of an address on the stack.
const WORD_BYTES: u64 = 8;

/// Stands for a frame pointer that is not known. Zero cannot, because it marks the first frame of a thread.
const UNKNOWN_FRAME_POINTER: u64 = 1;

/// An unwinder for the code of the modules that were loaded when it was created.
pub(super) struct Unwinder {
    /// The unwind tables of those modules.
    tables: UnwinderNative<SectionBytes>,
    /// The rules that were looked up in the tables lately.
    cache: CacheNative,
    /// The addresses of all code of those modules.
    code_ranges: Vec<Range<u64>>,
}

impl Unwinder {
    /// Reads the unwind tables of all loaded modules.
    pub(super) fn new() -> Self {
        let modules = loaded_modules();
        let mut tables = UnwinderNative::new();
        for module in &modules {
            let Some(sections) = unwind_sections(module) else { continue };
            let addresses = module.address_range();
            tables.add_module(framehop::Module::new(
                String::new(),
                addresses,
                module.base,
                sections,
            ));
        }
        let code_ranges = modules.iter().flat_map(LoadedModule::code_ranges).collect();
        Self { tables, cache: CacheNative::new(), code_ranges }
    }

    /// Returns the calls in a copy that the signal handler has taken, and of which all registers are known.
    pub(super) fn unwind(&mut self, copy: &StackCopy) -> Stack {
        let stack = self.unwind_from(copy, copy.registers);
        // A single address means that the running function itself could not be unwound.
        let &[running_address] = &*stack.addresses else { return stack };
        let Some(callers) = self.callers_of_assembly(copy) else { return stack };
        let addresses = iter::once(running_address).chain(callers.addresses.iter().copied());
        Stack { addresses: addresses.collect(), ..callers }
    }

    /// Returns the callers of a running function in the assembly of a TLS library on x86-64.
    ///
    /// Such a function pushes `rbx` and `rbp`, aligns the stack, and saves the stack pointer of its entry in its frame.
    /// That saved pointer is recognised because it points to a return address; other code keeps no such pointer.
    fn callers_of_assembly(&mut self, copy: &StackCopy) -> Option<Stack> {
        for address in searched_addresses(copy) {
            let Some(caller) = self.caller_by_saved_stack_pointer(copy, address) else { continue };
            let callers = self.unwind_from(copy, caller);
            if callers.is_complete {
                return Some(callers);
            }
        }
        None
    }

    /// Returns the registers of the caller, if the word at `address` can be the saved stack pointer of such assembly.
    fn caller_by_saved_stack_pointer(&self, copy: &StackCopy, address: u64) -> Option<Registers> {
        let entry_stack_pointer = copy.word_at(address)?;
        if entry_stack_pointer <= address {
            return None;
        }
        let return_address = self.code_address_at(copy, entry_stack_pointer)?;
        Some(Registers {
            // The byte before the return address is within the call.
            instruction_pointer: return_address - 1,
            stack_pointer: entry_stack_pointer + WORD_BYTES,
            // `rbp` is the second register that was pushed.
            frame_pointer: copy.word_at(entry_stack_pointer - 2 * WORD_BYTES)?,
            link_register: 0,
        })
    }

    /// Returns the calls in the copy of a sleeping thread, whose frame pointer is not known.
    ///
    /// Functions of the standard library cannot be unwound without a frame pointer. It is derived from their code if
    /// possible, and guessed otherwise.
    pub(super) fn unwind_without_frame_pointer(&mut self, copy: &StackCopy) -> Stack {
        let registers = Registers { frame_pointer: UNKNOWN_FRAME_POINTER, ..copy.registers };
        let partial_stack = self.unwind_from(copy, registers);
        if partial_stack.is_complete {
            return partial_stack;
        }
        // A wrong frame pointer may point at a zero, which would pass for the start of the thread. So there must be a
        // return address beside it.
        if let Some(frame_pointer) = self.derive_frame_pointer(copy)
            && self.return_address_of_frame(copy, frame_pointer).is_some()
        {
            let stack = self.unwind_from(copy, Registers { frame_pointer, ..registers });
            if stack.is_complete {
                return stack;
            }
        }
        self.guess_frame_pointer(copy, partial_stack)
    }

    /// Returns the frame pointer of the first function that cannot be unwound without one, from its prologue.
    fn derive_frame_pointer(&mut self, copy: &StackCopy) -> Option<u64> {
        let mut read_stack = |address| copy.word_at(address).ok_or(());
        let start = Registers { frame_pointer: UNKNOWN_FRAME_POINTER, ..copy.registers };
        let mut registers = UnwindRegsNative::from(start);
        let mut frame = FrameAddress::from_instruction_pointer(start.instruction_pointer);
        for _ in 0..FRAMES_MAX {
            let stack_pointer = registers.sp();
            let step =
                self.tables.unwind_frame(frame, &mut registers, &mut self.cache, &mut read_stack);
            match step {
                Ok(caller) => frame = caller?,
                Err(_) => return stack_pointer.checked_add(frame_bytes_at(frame.address())?),
            }
        }
        None
    }

    /// Tries each place near the top of the stack that looks like a frame, and returns the best stack that results.
    ///
    /// Such a place may be the remains of an earlier call, so the inner frames of the result may be wrong.
    fn guess_frame_pointer(&mut self, copy: &StackCopy, partial_stack: Stack) -> Stack {
        let mut best_stack = partial_stack;
        for frame_pointer in searched_addresses(copy) {
            let Some(return_address) = self.return_address_of_frame(copy, frame_pointer) else {
                continue;
            };
            let stack = self.unwind_from(copy, Registers { frame_pointer, ..copy.registers });
            best_stack = better_stack(best_stack, stack);
            // On AArch64, the innermost return address may be in the link register, which is not known either. So
            // unwinding is also tried from the caller of this frame.
            if cfg!(target_arch = "aarch64") {
                let caller = Registers {
                    instruction_pointer: return_address,
                    stack_pointer: frame_pointer + 2 * WORD_BYTES,
                    frame_pointer: copy.word_at(frame_pointer).unwrap_or(UNKNOWN_FRAME_POINTER),
                    link_register: 0,
                };
                best_stack = better_stack(best_stack, self.unwind_from(copy, caller));
            }
        }
        best_stack
    }

    /// Unwinds a copy by the tables alone, starting with these registers.
    fn unwind_from(&mut self, copy: &StackCopy, registers: Registers) -> Stack {
        let mut read_stack = |address| copy.word_at(address).ok_or(());
        let mut frames = self.tables.iter_frames(
            registers.instruction_pointer,
            registers.into(),
            &mut self.cache,
            &mut read_stack,
        );
        let mut addresses = Vec::new();
        let is_complete = loop {
            let address = match frames.next() {
                Ok(Some(frame)) if addresses.len() < FRAMES_MAX => frame.address_for_lookup(),
                // No thread starts in the function that runs, so an end after a single frame is a failure.
                Ok(None) => break addresses.len() > 1,
                Ok(Some(_)) | Err(_) => break false,
            };
            // A wrong step takes any word of the stack for an address. That word may be a secret, and must not get into
            // a profile.
            if !is_in_any(&self.code_ranges, address) {
                break false;
            }
            addresses.extend(usize::try_from(address));
        };
        Stack { label: copy.label, addresses: addresses.into(), is_complete }
    }

    /// Returns the return address of the frame at `frame_pointer`, or `None` if there can be no frame.
    ///
    /// A frame begins with the frame pointer of the caller, which the return address follows.
    fn return_address_of_frame(&self, copy: &StackCopy, frame_pointer: u64) -> Option<u64> {
        self.code_address_at(copy, frame_pointer.saturating_add(WORD_BYTES))
    }

    /// Returns the word at an address of the stack, if that word is an address of code.
    fn code_address_at(&self, copy: &StackCopy, address: u64) -> Option<u64> {
        copy.word_at(address).filter(|word| is_in_any(&self.code_ranges, *word))
    }
}

/// Returns the addresses of the words near the top of a stack, in which the fallbacks search.
fn searched_addresses(copy: &StackCopy) -> impl Iterator<Item = u64> {
    let top = copy.registers.stack_pointer;
    (top..top.saturating_add(SEARCHED_BYTES)).step_by(size_of::<u64>())
}

/// Returns the size of the frame of the function that contains an address, from the last prologue before that address.
fn frame_bytes_at(code_address: u64) -> Option<u64> {
    if !cfg!(target_arch = "x86_64") {
        return None;
    }
    let start = code_address.checked_sub(SEARCHED_BYTES)?;
    let code = memory::copy(start, SEARCHED_BYTES.try_into().ok()?)?;
    frame_bytes(&code)
}

/// Returns the better of two guesses: a complete stack, or else the longer one. In a tie, `best` stays.
fn better_stack(best: Stack, candidate: Stack) -> Stack {
    let quality = |stack: &Stack| (stack.is_complete, stack.addresses.len());
    if quality(&candidate) > quality(&best) { candidate } else { best }
}

/// Returns true if one of the ranges contains an address.
fn is_in_any(ranges: &[Range<u64>], address: u64) -> bool {
    ranges.iter().any(|range| range.contains(&address))
}
